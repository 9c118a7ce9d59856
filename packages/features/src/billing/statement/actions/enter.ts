/** Records and reverses what people enter into a contract's account. */
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { type DomainError, invalidField, notFound, refusedBy } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Entered } from '../records.ts';
import { postLedger } from './post.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

/** `request` is the same when a request is repeated. `separate`: an identical record is another one. */
export type Attempt = { request: string; separate?: boolean | undefined };

export const requirePast = (path: string, date: string, { timeZone }: Contract, now: number): void => {
  if (date > dateAt(timeZone, now)) throw invalidField(path, 'range', msg('statement.future'));
};

export const identicalTo = ({ no }: Entered): DomainError =>
  refusedBy('register.conflict', 'identical', msg('statement.identical', { no }));

/**
 * A repeated request returns its record, marked as `repeated`.
 * @throws DomainError `register.conflict` if another request has recorded an identical one.
 */
export const enter = async <R extends Entered>(
  { store, now }: Deps,
  scope: Scope,
  records: RecordRepository<R>,
  draft: Omit<R, 'tenant' | 'rev' | 'no'>,
  { request, separate }: Attempt,
): Promise<R & { repeated?: true }> => {
  let created: string | undefined;
  const keyed = { ...draft, request, ...(separate && { copy: request }) };
  const record = await records.create(scope, keyed, 'recorded', async (_, { no }) => {
    created = no;
  });
  if (record.request !== request) throw identicalTo(record);
  await postLedger(store, scope, record.customer, now());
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
  await postLedger(store, scope, contract.customer, now());
  return found;
};
