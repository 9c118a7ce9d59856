/** Counts migrations, upgrades and regulation updates: one unit per customer, in the caller's transaction. */

import type { Contract } from '@perennial/domain/contract/rules';
import { openHolding } from '@perennial/domain/entitlement/open-counter';
import { unitsToApprove } from '@perennial/domain/entitlement/overdraw';
import type { Metering } from '@perennial/domain/entitlement/rules';
import type { Work } from '@perennial/domain/entitlement/service-of';
import { settle } from '@perennial/domain/entitlement/settle';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { appendAudit } from '../audit/append.ts';
import type { HoldingRow } from '../core/collections.ts';
import type { StoreContext } from '../core/context.ts';
import type { Session } from '../core/transaction.ts';
import type { Store } from '../ports.ts';
import type { KnownContracts } from '../ticket/known-contracts.ts';
import { asFarAs } from './as-far-as.ts';
import { type Cause, counterId, holdingId, isCounted, openBook, type Ticket } from './book.ts';
import type { Draws } from './draws.ts';
import { EntitlementsRefused } from './refused.ts';
import { reserveEach } from './reserve.ts';
import { refOf } from './settle.ts';
import { isExempt, type Use, useAt, useForWork } from './use-of.ts';

export type MeteredRun = Metering & {
  tenant: string;
  no: string;
  openedAt: number;
  hours?: number | undefined;
  days?: number | undefined;
};

export type Meter = {
  /** Returns the number of units reserved. @throws EntitlementsRefused naming every contract that has no unit left. */
  reserve(session: Session, scope: Scope, run: MeteredRun, work: Work, customers: string[]): Promise<number>;
  /** Draws for the customers in `served` and releases the rest of `customers`. Idempotent; a later call corrects an earlier one. */
  settle(
    session: Session,
    run: MeteredRun,
    work: Work,
    outcome: { customers: string[]; served: string[] },
  ): Promise<void>;
};

type Deps = { contracts: Pick<Store['contracts'], 'inForce'>; contractOf: KnownContracts };

type Share = { subject: Ticket; use: Use; row: HoldingRow | undefined; draws: boolean };

/** Matches the holdings of all customers of a run: the character after `/` is `0`. */
export const holdingsOfRun = ({ tenant, no }: Pick<MeteredRun, 'tenant' | 'no'>) => ({
  _id: { $gt: `${tenant}/${no}/`, $lt: `${tenant}/${no}0` },
});

const subjectOf = ({ tenant, no }: MeteredRun, { id, version, customer }: Contract): Ticket => ({
  tenant,
  customer,
  no: `${no}/${customer}`,
  contract: { id, version },
});

/** A run has no work log, so under a clause in hours it counts as one hour, unless it names its hours. */
const oneUnit = ({ unit }: Use, { hours = 0, days = 1 }: MeteredRun): number =>
  unit === 'hours' ? unitsToApprove(unit, hours * 3_600_000) : unit === 'days' ? days : 1;

const payersOf = ({ metered, serviceRequest }: Metering, customers: string[]): string[] =>
  metered ? [...new Set(customers)].filter((customer) => customer !== serviceRequest?.customer) : [];

export const meterOf = (store: StoreContext, { contracts, contractOf }: Deps): Meter => {
  const { rows, now } = store;
  const systemScope = ({ tenant, no }: MeteredRun): Scope => ({ tenant, actor: systemActor, requestId: no });
  const causeOf = ({ actor: { id, kind }, requestId }: Scope): Cause => ({
    at: new Date(now()).toISOString(),
    actor: { id, kind },
    cause: { requestId },
  });
  const inForce = (run: MeteredRun, customer: string) =>
    contracts.inForce(systemScope(run), customer, run.openedAt);
  return {
    async reserve(session, scope, run, work, customers) {
      const found = await Promise.all(payersOf(run, customers).map((customer) => inForce(run, customer)));
      const reservations = found.flatMap((contract) => {
        const use = contract && useForWork(contract, work, run.openedAt);
        return use
          ? [
              {
                contract,
                record: subjectOf(run, contract),
                use,
                units: oneUnit(use, run),
                cause: causeOf(scope),
              },
            ]
          : [];
      });
      const { refused, entries } = await reserveEach(store, session, reservations);
      if (refused.size > 0)
        throw new EntitlementsRefused(
          reservations.flatMap(({ contract, record }) => {
            const refusal = refused.get(holdingId(record));
            return refusal ? [{ contract, refusal }] : [];
          }),
        );
      await appendAudit(rows, session, entries);
      return reservations.length;
    },
    async settle(session, run, work, { customers, served }) {
      const payers = payersOf(run, customers);
      if (payers.length === 0) return;
      const held = await rows.holdings
        .find({ ...holdingsOfRun(run), customer: { $in: payers } }, { session })
        .toArray();
      const heldUnder = await contractOf(held.map(refOf));
      const heldBy = new Map(held.map((row) => [row.customer, row]));
      const isServed = new Set(served);
      const shares: Share[] = [];
      for (const customer of payers) {
        // A customer without a holding was exempt at opening, or was added by a later plan.
        const row = heldBy.get(customer);
        const contract = row ? heldUnder(refOf(row)) : await inForce(run, customer);
        const clause = contract?.services?.[work.service];
        if (!contract || !clause) continue;
        const use = useAt(contract, work.service, clause, run.openedAt);
        const draws = isServed.has(customer) && !isExempt(contract, work);
        if (draws || row) shares.push({ subject: subjectOf(run, contract), use, row, draws });
      }
      const counters = shares.flatMap(({ use }) => (isCounted(use) ? [counterId(run, use)] : []));
      const book = await openBook(rows, session, counters, held);
      for (const { subject, use, row, draws } of shares) {
        const counter = book.counterOf(subject, use);
        const holding = row?.holding ?? openHolding(counter, subject.no);
        const counted = asFarAs(
          (units) => settle(counter, holding, units, use.clause.atZero),
          draws ? oneUnit(use, run) : 0,
        );
        book.enter(subject, use, counted, draws ? 'drawn' : 'released', causeOf(systemScope(run)));
      }
      await book.write();
      await appendAudit(rows, session, book.entries());
    },
  };
};

export const drawsOf = (meter: Meter): Draws => ({
  async reserve(session, scope, draw) {
    await meter.reserve(session, scope, draw, draw.work, [draw.customer]);
  },
  settle: (session, draw, isServed) =>
    meter.settle(session, draw, draw.work, {
      customers: [draw.customer],
      served: isServed ? [draw.customer] : [],
    }),
});
