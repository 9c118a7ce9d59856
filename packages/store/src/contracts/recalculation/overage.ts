/** Moves the holdings of limited services to their periods, and rebuilds the counters that this changes. */
import { grant } from '@perennial/domain/contracts/entitlement/grants';
import type { Grant } from '@perennial/domain/contracts/entitlement/rules';
import type { RecalculationLine } from '@perennial/domain/contracts/recalculation/schema';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';
import type { HoldingRow } from '../entitlement/holding-row.ts';
import { subjectOf, withHistory } from '../entitlement/ledger.ts';
import { amountOf, billed, type Dealt, deferralOf, type Placed, redeal, unitId } from './redeal.ts';

export type ContractLine = RecalculationLine & { contract: string };

const lineOf = ({ old, row }: Dealt, needsSignature: boolean): ContractLine => ({
  contract: row.contract,
  kind: 'overage',
  subject: subjectOf(row),
  oldPeriod: old.period,
  period: row.period,
  before: amountOf(old),
  after: amountOf(row),
  needsSignature,
});

/** Extra units were approved for the last work of a period, and so they follow that work. */
const grantsByCounter = (placed: readonly Placed[], old: Map<string, Grant[]>): Map<string, Grant[]> => {
  const grants = new Map<string, Grant[]>();
  for (const [key, members] of Map.groupBy(placed, ({ row }) => unitId(row))) {
    const { use } = members.reduce((a, b) => (b.row.at >= a.row.at ? b : a));
    grants.set(use.key, [...(grants.get(use.key) ?? []), ...(old.get(key) ?? [])]);
  }
  return grants;
};

/** `placed` are all the limited holdings of one customer. Returns the amounts that change, or undefined if nothing moves. */
export const recountOverage = async (
  rows: Collections,
  session: Session,
  { tenant, customer }: Pick<HoldingRow, 'tenant' | 'customer'>,
  placed: readonly Placed[],
): Promise<ContractLine[] | undefined> => {
  const changed = new Set(
    placed.flatMap(({ row, use }) => (unitId(row) === use.key ? [] : [unitId(row), use.key])),
  );
  if (changed.size === 0) return undefined;
  const affected = placed.filter(({ use }) => changed.has(use.key));
  const ids = { _id: { $in: [...changed].map((key) => `${tenant}/${key}`) } };
  const before = await rows.entitlements.find(ids, { session }).toArray();
  await rows.entitlements.deleteMany(ids, { session });
  const grants = grantsByCounter(
    affected,
    new Map(before.map(({ _id, counter }) => [_id.slice(tenant.length + 1), counter.grants ?? []])),
  );
  const counters = [...Map.groupBy(affected, ({ use }) => use.key)].map(([key, members]) => ({
    _id: `${tenant}/${key}`,
    ...redeal(members, grants.get(key) ?? []),
  }));
  const cost = counters
    .flatMap(({ dealt }) => dealt)
    .reduce((sum, { old, row }) => sum + amountOf(row) - amountOf(old), 0);

  const lines: ContractLine[] = [];
  for (const { _id, version, dealt, counter: recounted } of counters) {
    let counter = recounted;
    const written = dealt.map(({ old, row }) => {
      const deferred = cost > 0 ? row.holding.billed - old.holding.billed : 0;
      if (amountOf(row) !== amountOf(old)) lines.push(lineOf({ old, row }, deferred > 0));
      if (deferred <= 0) return row;
      const { settled } = row.holding;
      counter = grant(billed(counter, settled, -deferred), { approval: deferralOf(row), units: deferred });
      return { ...row, holding: billed(row.holding, settled, -deferred) };
    });
    await replaceHoldings(rows, session, written);
    const rev = (before.find((one) => one._id === _id)?.rev ?? 0) + 1;
    const [contract = ''] = counter.key.split('/');
    await rows.entitlements.insertOne(
      { _id, tenant, customer, contract, version, rev, counter },
      { session },
    );
  }
  return lines;
};

export const replaceHoldings = async (
  rows: Collections,
  session: Session,
  held: readonly HoldingRow[],
): Promise<void> => {
  const writes = held.map((row) => ({ replaceOne: { filter: { _id: row._id }, replacement: row } }));
  if (writes.length > 0) await rows.holdings.bulkWrite(writes, { session });
};

/** Bills deferred overage from `at` on. Work that has been cancelled or has shrunk since is billed as far as it is left. */
export const billDeferred = async (
  rows: Collections,
  session: Session,
  row: HoldingRow,
  at: number,
): Promise<void> => {
  const _id = `${row.tenant}/${unitId(row)}`;
  const { counter } = (await rows.entitlements.findOne({ _id }, { session })) ?? {};
  const deferral = counter?.grants?.find(({ approval }) => approval === deferralOf(row));
  if (!counter || !deferral) return;
  const { settled, reserved, drawn } = row.holding;
  const units = Math.min(deferral.units, reserved + drawn);
  const grants = (counter.grants ?? []).filter((one) => one !== deferral);
  await rows.entitlements.updateOne(
    { _id },
    { $set: { counter: { ...billed(counter, settled, units), grants } }, $inc: { rev: 1 } },
    { session },
  );
  await replaceHoldings(rows, session, [
    withHistory(row, { ...row, since: at, holding: billed(row.holding, settled, units) }),
  ]);
};
