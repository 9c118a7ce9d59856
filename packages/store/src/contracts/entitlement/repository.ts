import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { eachService } from '@perennial/domain/contracts/entitlement/each-service';
import { grantedOf } from '@perennial/domain/contracts/entitlement/grants';
import { freeOf } from '@perennial/domain/contracts/entitlement/open-counter';
import { type Counter, serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { settle } from '@perennial/domain/contracts/entitlement/settle';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import { counterId, isCounted } from './book.ts';
import type { HoldingRow } from './holding-row.ts';
import { chargesOf, everHeldUnder, subjectOf, totalsBefore } from './ledger.ts';
import { holdingsOfRun } from './meter.ts';
import type { Charge, Delivered, EntitlementUse, TicketEntitlement, UseTotal } from './port.ts';
import { type Use, useAt, useKey } from './use-of.ts';
import { entitlementOf } from './view.ts';

const shown = ({ service, unit, period, clause }: Use, counter: Counter): EntitlementUse => {
  const { limit, reserved, drawn, billed } = counter;
  const granted = grantedOf(counter);
  return {
    service,
    unit,
    period,
    limit,
    ...(granted > 0 ? { granted } : {}),
    reserved,
    drawn,
    free: freeOf(counter),
    billed,
    atZero: clause.atZero,
  };
};

const counterFrom = (totals: UseTotal[], use: Use, current: Counter | undefined, until: number): Counter => {
  const own = totals.filter(
    ({ service, unit, period }) => service === use.service && unit === use.unit && period === use.period,
  );
  const sum = (field: 'reserved' | 'drawn' | 'billed'): number =>
    own.reduce((total, one) => total + one[field], 0);
  const grants = (current?.grants ?? []).filter(({ at = 0 }) => at < until);
  return { ...use.counter, reserved: sum('reserved'), drawn: sum('drawn'), billed: sum('billed'), grants };
};

const difference = (before: UseTotal[], after: UseTotal[]): Delivered[] => {
  const lines = new Map<string, Delivered>();
  const add = (total: UseTotal, sign: number): void => {
    const { service, unit, rate } = total;
    const key = `${service}/${unit}/${rate}`;
    const line = lines.get(key) ?? { service, unit, rate, used: 0, worth: 0, charged: 0, amount: 0 };
    for (const field of ['used', 'worth', 'charged', 'amount'] as const) line[field] += sign * total[field];
    lines.set(key, line);
  };
  for (const total of after) add(total, 1);
  for (const total of before) add(total, -1);
  return [...lines.values()].filter(({ used, charged }) => used !== 0 || charged !== 0);
};

/** The holding as it would be if its work ended now, after at most the hours that it holds. Writes nothing. */
const withHours = async (rows: Collections, row: HoldingRow, hours: number): Promise<HoldingRow> => {
  const { unit, holding } = row;
  if (unit !== 'hours') return row;
  const found = await rows.entitlements.findOne({
    _id: counterId(row, { key: useKey(holding.counter, unit) }),
  });
  const outcome = found && settle(found.counter, holding, Math.round(hours * hourMs), 'bill');
  return outcome?.ok ? { ...row, holding: outcome.holding } : row;
};

export const entitlementRepository = ({ rows }: StoreContext) => {
  type Sum = Pick<Counter, 'reserved' | 'drawn' | 'billed'>;
  /** What the tickets hold of services without a limit, by service. */
  const heldOf = async ({ tenant }: Scope, contract: string, uses: Use[]): Promise<Map<string, Sum>> => {
    const sums = new Map<string, Sum>();
    await Promise.all(
      uses.map(async ({ service, period, unit }) => {
        const [sum] = await rows.holdings
          .aggregate<Sum>([
            { $match: { tenant, contract, service, period, unit } },
            {
              $group: {
                _id: null,
                reserved: { $sum: '$holding.reserved' },
                drawn: { $sum: '$holding.drawn' },
                billed: { $sum: '$holding.billed' },
              },
            },
          ])
          .toArray();
        if (sum) sums.set(service, { reserved: sum.reserved, drawn: sum.drawn, billed: sum.billed });
      }),
    );
    return sums;
  };
  return {
    /**
     * The twelve services in the periods that `at` lies in; empty where this version of the contract names none.
     * With `until`, as they were before that instant.
     */
    async use(scope: Scope, contract: Contract, at: number, until?: number): Promise<EntitlementUse[]> {
      const { services } = contract;
      if (!services) return [];
      const uses = eachService((key) => useAt(contract, key, services[key], at));
      const all = serviceKeys.map((key) => uses[key]);
      const ids = all.filter(isCounted).map((use) => counterId(scope, use));
      const [found, held] = await Promise.all([
        rows.entitlements.find({ _id: { $in: ids } }).toArray(),
        heldOf(scope, contract.id, until === undefined ? all.filter((use) => !isCounted(use)) : []),
      ]);
      const counters = new Map(found.map((row) => [row._id, row]));
      if (until !== undefined) {
        const totals = await totalsBefore(rows, scope.tenant, contract.id, until);
        return all.map((use) =>
          shown(use, counterFrom(totals, use, counters.get(counterId(scope, use))?.counter, until)),
        );
      }
      return all.map((use) => {
        const row = counters.get(counterId(scope, use));
        if (!row) return shown(use, { ...use.counter, ...held.get(use.service) });
        const newer = contract.version >= row.version;
        return shown(use, { ...row.counter, ...(newer ? { limit: use.counter.limit } : {}) });
      });
    },
    /** Of the services that have a rate, oldest first. */
    async charges({ tenant, customer }: Scope, { id }: Pick<Contract, 'id'>): Promise<Charge[]> {
      const rated = { $or: [{ rate: { $exists: true } }, { 'past.rate': { $exists: true } }] };
      const found = await rows.holdings
        .find({ $and: [everHeldUnder(tenant, id), rated], ...(customer === undefined ? {} : { customer }) })
        .sort({ _id: 1 })
        .toArray();
      return found.flatMap((row) => chargesOf(row, id)).sort((a, b) => a.at - b.at);
    },
    /** The work that was finished from `from` until before `to`, by service, unit and rate. */
    async delivered(
      { tenant }: Scope,
      { id }: Pick<Contract, 'id'>,
      { from, to }: { from: number; to: number },
    ): Promise<Delivered[]> {
      const [before, after] = await Promise.all([
        totalsBefore(rows, tenant, id, from),
        totalsBefore(rows, tenant, id, to),
      ]);
      return difference(before, after);
    },
    /** The contract that each of these runs of a customer counts under, by number. */
    async contractsOf({ tenant }: Scope, customer: string, nos: string[]): Promise<Map<string, string>> {
      const ids = nos.flatMap((no) => [`${tenant}/${no}`, `${tenant}/${no}/${customer}`]);
      const found = await rows.holdings.find({ _id: { $in: ids }, customer }).toArray();
      return new Map(found.map((row) => [subjectOf(row), row.contract]));
    },
    /** When a run, a session or other work without a ticket counts for the scope's customer. */
    countsAt: async (
      { tenant, customer }: Scope & { customer: string },
      no: string,
    ): Promise<number | undefined> =>
      (await rows.holdings.findOne({ _id: `${tenant}/${no}/${customer}` }))?.at,

    /** Those of these service requests that draw on a contract, and have ordered no work yet. */
    async unserved({ tenant }: Scope, nos: string[]): Promise<string[]> {
      const found = await rows.holdings.find({ _id: { $in: nos.map((no) => `${tenant}/${no}`) } }).toArray();
      return found
        .filter(({ ticket, ordered = [], priced = [] }) => ordered.length === 0 && !priced.includes(ticket))
        .map(({ ticket }) => ticket);
    },

    /** Undefined where its contract counted nothing when it was opened, or the ticket is outside the scope. */
    async ofTicket({ tenant, customer }: Scope, no: string): Promise<TicketEntitlement | undefined> {
      const row = await rows.holdings.findOne({ _id: `${tenant}/${no}` });
      return row && (customer === undefined || row.customer === customer) ? entitlementOf(row) : undefined;
    },
    /** What a migration, an upgrade or a regulation update (`regulation/{id}`) holds, by customer. With `hours`: what it would hold if it took that long. */
    async ofRun(
      { tenant, customer }: Scope,
      no: string,
      hours?: number,
    ): Promise<(TicketEntitlement & { customer: string })[]> {
      const found = await rows.holdings
        .find({ ...holdingsOfRun({ tenant, no }), ...(customer === undefined ? {} : { customer }) })
        .sort({ _id: 1 })
        .toArray();
      const held =
        hours === undefined ? found : await Promise.all(found.map((row) => withHours(rows, row, hours)));
      return held.map((row) => ({ customer: row.customer, ...entitlementOf(row) }));
    },
  };
};

export type EntitlementRepository = ReturnType<typeof entitlementRepository>;
