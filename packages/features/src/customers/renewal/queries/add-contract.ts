import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '@perennial/store/core/context';
import type { Session } from '@perennial/store/core/transaction';
import { writeAmendment } from '@perennial/store/platform/run/amend';
import type { Amendment } from '@perennial/store/platform/run/port';

/**
 * Writes a new contract, or new versions of one, in the caller's transaction.
 * @throws DomainError `register.conflict` if somebody else has written them first.
 */
export const addContract =
  (context: StoreContext) =>
  async (session: Session, scope: Scope, amendment: Amendment): Promise<void> => {
    if (await writeAmendment(context, session, scope, amendment)) return;
    const id = amendment.contracts[0]?.contract.id ?? '';
    throw new DomainError('register.conflict', msg('contract.changedMeanwhile', { id }));
  };

export type AddContract = ReturnType<typeof addContract>;
