import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Rows } from '../../core/rows.ts';
import type { Session } from '../../core/transaction.ts';
import { knownContracts } from '../../desk/ticket/known-contracts.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import { creditEntry } from '../credit/audit-entry.ts';
import { dropMinimums } from './credits.ts';
import { billDeferred } from './overage.ts';

/** Applies the lines that waited for the customer's owner. */
export const applyRecalculation = async (
  store: StoreContext,
  session: Session,
  scope: Scope,
  { _id, tenant, customer, record }: Rows['recalculations'],
): Promise<void> => {
  const [{ rows }, at] = [store, store.now()];
  const { id, contract } = record;
  const waiting = record.lines.filter(({ needsSignature }) => needsSignature);
  const ids = waiting.flatMap(({ subject }) => [`${tenant}/${subject}`, `${tenant}/${subject}/${customer}`]);
  for (const row of await rows.holdings.find({ _id: { $in: ids } }, { session }).toArray())
    await billDeferred(rows, session, row, at);
  const written = waiting.some(({ kind }) => kind === 'credit')
    ? await dropMinimums(store, session, { tenant, contract }, knownContracts(store))
    : [];
  const signed = { ...record, signedAt: at };
  await rows.recalculations.updateOne({ _id }, { $set: { record: signed } }, { session });
  const entry = entryOf(scope, {
    type: 'recalculation',
    id,
    customer,
    action: 'recalculation.applied',
    at,
    rev: 2,
    record: signed,
  });
  const by = { at: entry.at, actor: entry.actor, cause: entry.cause };
  await appendAudit(rows, session, [entry, ...written.map(({ old, row }) => creditEntry(old, row, by))]);
};
