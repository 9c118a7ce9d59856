import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { registerKey } from '../../customers/register/references.ts';
import { writeRow } from '../../customers/register/write-row.ts';
import type { Found } from './find-person.ts';
import { gather } from './gather.ts';
import { pseudonymous } from './register-step.ts';
import type { ErasureRow } from './row.ts';
import { pseudonymOf } from './subject.ts';

/** Returns the erasure, ready to be carried out. A contact or requester gets a row that holds only the pseudonym. */
export const begin = async (
  { rows, now }: StoreContext,
  session: Session,
  scope: Scope,
  { unregistered: _, ...asked }: ErasureRow,
  { person, isRegistered }: Found,
): Promise<ErasureRow> => {
  const { tenant } = scope;
  const gathered = await gather({ rows, session, tenant }, person);
  if (!isRegistered) {
    const { id, customer } = person;
    const row = { ...pseudonymous(person, pseudonymOf(asked)), deactivatedAt: new Date(now()).toISOString() };
    const next = {
      _id: registerKey(tenant, 'people', id),
      tenant,
      register: 'people',
      id,
      customer,
      row,
      rev: 1,
    };
    await writeRow(rows, session, { next, old: undefined, by: scope, at: now(), reason: undefined });
  }
  return {
    ...asked,
    ...gathered,
    phase: 'running',
    state: 'queued',
    dueAt: now(),
    rev: asked.rev + 1,
    round: 1,
  };
};
