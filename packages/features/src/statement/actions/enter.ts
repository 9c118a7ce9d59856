/** Records and reverses what people enter into a contract's account. */
import type { Contract } from '@perennial/domain/contract/rules';
import { invalidField, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import type { RecordRepository } from '@perennial/store/record/repository';
import type { UseCaseDeps } from '../../deps.ts';
import { postedLedger } from '../queries/posted.ts';
import type { Entered } from '../records.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

export const requirePast = (path: string, date: string, { timeZone }: Contract, now: number): void => {
  if (date > dateAt(timeZone, now)) throw invalidField(path, 'range', msg('statement.future'));
};

/** Returns an identical record that exists, marked as `repeated`. */
export const enter = async <R extends Entered>(
  { store, now }: Deps,
  scope: Scope,
  records: RecordRepository<R>,
  draft: Omit<R, 'tenant' | 'rev' | 'no'>,
): Promise<R & { repeated?: true }> => {
  let created: string | undefined;
  const record = await records.create(scope, draft, 'recorded', async (_, { no }) => {
    created = no;
  });
  await postedLedger(store, scope, record.customer, now());
  return record.no === created ? record : { ...record, repeated: true };
};

export const reverse = async <R extends Entered>(
  { store, now }: Deps,
  scope: Scope,
  records: RecordRepository<R>,
  contract: Contract,
  { no, reason }: { no: string; reason?: string | undefined },
): Promise<R> => {
  const reversedOn = dateAt(contract.timeZone, now());
  const found = await records.update(scope, no, (old) =>
    old.reversedOn || old.contract !== contract.id
      ? undefined
      : { record: { ...old, reversedOn }, action: 'reversed', reason },
  );
  if (found?.contract !== contract.id) throw notFound(msg('record.notFound', { id: no }));
  await postedLedger(store, scope, contract.customer, now());
  return found;
};
