/** Reads the days from which the beginning of a contract's records follows. */
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { RecordDays } from '@perennial/domain/contracts/opening/records-begin';
import { demoTenant } from '@perennial/domain/platform/demo/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { addDays, dateAt, instantOn, later } from '@perennial/domain/time/dates';
import type { Session } from '../../core/transaction.ts';
import { endOf, startOf } from '../contract/effective.ts';
import { contractKey } from '../contract/write.ts';
import { notOpeningUse } from '../entitlement/holding-row.ts';
import { firstTicketAt, lastHistoryAt, type OfContract } from './tickets.ts';

/** The day of entry, but not before the term. The demo's seed generates records for the whole term. */
export const enteredOn = (
  first: { tenant: string; actor: string; createdAt: number },
  { from, timeZone }: Pick<Contract, 'from' | 'timeZone'>,
): string =>
  first.tenant === demoTenant && first.actor === systemActor.id
    ? from
    : later(from, dateAt(timeZone, first.createdAt));

const trackedFrom = async (of: OfContract, session: Session | undefined): Promise<string> => {
  const { rows, tenant, contract } = of;
  const { id, customer, from } = contract;
  const first = await rows.contracts.findOne(
    { _id: contractKey(tenant, id, 1) },
    { projection: { tenant: 1, actor: 1, createdAt: 1 }, ...(session && { session }) },
  );
  if (!first) throw new Error(`Failed to read contract ${id}: its first version is missing`);
  const entered = enteredOn(first, contract);
  if (entered === from) return from;
  const renewed = await rows.contracts
    .find({ tenant, customer, latest: true, 'contract.to': addDays(from, -1) })
    .toArray();
  for (const previous of renewed)
    if ((await trackedFrom({ ...of, contract: previous.contract }, undefined)) < from) return from;
  return entered;
};

/** The first credited breach or counted work. Infinity if there is none. */
const firstWorkAt = async ({ rows, tenant, contract }: OfContract): Promise<number> => {
  const own = { tenant, contract: contract.id };
  const [breach, work] = await Promise.all([
    rows.breaches.findOne(own, { sort: { 'fact.dueAt': 1 } }),
    rows.holdings.findOne({ ...own, ...notOpeningUse }, { sort: { at: 1 } }),
  ]);
  return Math.min(breach?.fact.dueAt ?? Infinity, work?.at ?? Infinity);
};

/** Measured records are searched only as far as they can matter for `entered`, the day that the vendor gives. */
export const recordDays = async (
  of: OfContract,
  entered?: string,
  session?: Session,
): Promise<RecordDays> => {
  const { contract } = of;
  const { from: start, timeZone } = contract;
  const tracked = await trackedFrom(of, session);
  const trackedAt = instantOn(timeZone, tracked);
  const importedAt = await lastHistoryAt(of, { from: trackedAt, to: endOf(contract) });
  const lastImported = importedAt === undefined ? tracked : dateAt(timeZone, importedAt);
  const latest = later(lastImported, entered ?? tracked);
  if (latest === start) return { start, tracked };
  const firstAt = Math.min(
    await firstTicketAt(of, { from: startOf(contract), to: instantOn(timeZone, latest) }),
    // Staff can back-date such work freely, so it proves nothing about the time before the contract was entered.
    latest > tracked ? Math.max(trackedAt, await firstWorkAt(of)) : Infinity,
  );
  return {
    start,
    tracked,
    lastImported,
    firstMeasured: firstAt === Infinity ? undefined : dateAt(timeZone, firstAt),
  };
};
