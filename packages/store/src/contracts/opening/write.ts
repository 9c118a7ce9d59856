import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { nextOpening } from '@perennial/domain/contracts/opening/next';
import type { Opening } from '@perennial/domain/contracts/opening/schema';
import { invalidField, notFound } from '@perennial/domain/errors';
import type { Change } from '@perennial/domain/platform/audit/rules';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { canonicalize } from '../../core/canonicalize.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import { newestContract } from '../contract/write.ts';
import { countUsed } from './count-used.ts';
import { recordDays } from './days.ts';
import type { OpeningChange } from './port.ts';

const fields = [
  'recordsFrom',
  'paid',
  'balance',
  'discount',
  'invoiced',
  'moneyOn',
  'used',
  'delivered',
] as const;

const changesOf = (old: Partial<Opening>, next: Opening): Change[] =>
  fields.flatMap((field) => {
    const [was, is] = [canonicalize(old[field] ?? null), canonicalize(next[field] ?? null)];
    return was === is ? [] : { path: `/${field}`, old: JSON.parse(was), new: JSON.parse(is) };
  });

const entryFor = (
  scope: Scope,
  { old, record, at, reason }: { old?: Opening; record: Opening; at: number; reason?: string },
) =>
  entryOf(scope, {
    type: 'opening',
    id: record.contract,
    customer: record.customer,
    action: old ? 'opening.corrected' : 'opening.entered',
    at,
    rev: record.rev,
    record,
    changes: changesOf(old ?? { used: [], delivered: [] }, record),
    reason,
  });

/** The money of contracts that this transaction has created, in a fixed number of round trips. */
export const writeFirstOpenings = async (
  { rows, now }: StoreContext,
  session: Session,
  scope: Scope,
  sums: { contract: Contract; sum: OpeningChange }[],
  reason: string | undefined,
): Promise<void> => {
  if (sums.length === 0) return;
  const { tenant } = scope;
  const at = now();
  const records = sums.map(({ contract, sum }) =>
    nextOpening(undefined, sum, {
      contract,
      days: { start: contract.from, tracked: contract.from },
      today: dateAt(contract.timeZone, at),
    }),
  );
  await rows.openings.insertMany(
    records.map((record) => ({
      _id: `${tenant}/${record.contract}`,
      tenant,
      customer: record.customer,
      record,
    })),
    { session },
  );
  await appendAudit(
    rows,
    session,
    records.map((record) => entryFor(scope, { record, at, reason })),
  );
};

/** `OpeningRepository.put`, in the caller's transaction. */
export const writeOpening = async (
  { rows, now }: StoreContext,
  session: Session,
  scope: Scope,
  id: string,
  input: OpeningChange,
): Promise<Opening> => {
  const { tenant } = scope;
  const { contract } = (await newestContract(rows, session, tenant, id)) ?? {};
  if (!contract || (scope.customer ?? contract.customer) !== contract.customer)
    throw notFound(msg('contract.notFound', { contract: id }));
  const { customer, timeZone } = contract;
  for (const [i, { site }] of (input.delivered ?? []).entries())
    if (
      site &&
      !(await rows.registers.findOne({ tenant, register: 'sites', id: site, customer }, { session }))
    )
      throw invalidField(`/delivered/${i}/site`, 'unknown', msg('opening.unknownSite', { site }));

  const _id = `${tenant}/${id}`;
  const old = (await rows.openings.findOne({ _id }, { session }))?.record;
  const of = { rows, tenant, contract };
  // An import enters only the money of hundreds of contracts, which needs no search of their tickets.
  const days =
    input.recordsFrom || input.used || input.delivered
      ? await recordDays(of, input.recordsFrom ?? old?.recordsFrom, session)
      : { start: contract.from, tracked: contract.from };
  const record = nextOpening(old, input, { contract, days, today: dateAt(timeZone, now()) });
  const changes = changesOf(old ?? { used: [], delivered: [] }, record);
  if (changes.length === 0) return old ?? record;
  if (old && input.needsReason) requireReason(input.reason, msg('opening.exists', { contract: id }));

  await rows.openings.replaceOne({ _id }, { tenant, customer, record }, { session, upsert: true });
  const entry = entryFor(scope, { old, record, at: now(), reason: input.reason });
  const counted = changes.some(({ path }) => path === '/used')
    ? await countUsed(of, session, record.used, { at: entry.at, actor: entry.actor, cause: entry.cause })
    : [];
  await appendAudit(rows, session, [entry, ...counted]);
  return record;
};
