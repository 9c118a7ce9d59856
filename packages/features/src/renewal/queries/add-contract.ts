import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { type NewContract, writeFirstVersions } from '@perennial/store/contract/write';
import type { StoreContext } from '@perennial/store/core/context';
import type { Session } from '@perennial/store/core/transaction';

/** Writes a new contract in the caller's transaction. @throws DomainError `register.conflict` if its id is taken. */
export const addContract =
  ({ rows, now }: StoreContext) =>
  async (session: Session, scope: Scope, contract: NewContract): Promise<void> => {
    const id = await writeFirstVersions(rows, session, scope, [contract], now());
    if (id) throw new DomainError('register.conflict', msg('renewal.renewed', { next: id }));
  };

export type AddContract = ReturnType<typeof addContract>;
