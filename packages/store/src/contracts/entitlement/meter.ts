/** Counts migrations, upgrades and regulation updates: one unit per customer, in the caller's transaction. */

import { contractForService } from '@perennial/domain/contracts/contract/for-service';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { openHolding } from '@perennial/domain/contracts/entitlement/open-counter';
import type { Metering } from '@perennial/domain/contracts/entitlement/rules';
import type { Work } from '@perennial/domain/contracts/entitlement/service-of';
import { settle } from '@perennial/domain/contracts/entitlement/settle';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import type { KnownContracts } from '../../desk/ticket/known-contracts.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import type { ContractRepository } from '../contract/repository.ts';
import { asFarAs } from './as-far-as.ts';
import { type Cause, counterId, holderOf, holdingId, isCounted, openBook, type Ticket } from './book.ts';
import type { Draws, MeteredRun } from './draws.ts';
import type { HoldingRow } from './holding-row.ts';
import { unitsOf } from './ledger.ts';
import type { MarkTicket } from './mark-ticket.ts';
import { EntitlementsRefused } from './refused.ts';
import { reserveEach } from './reserve.ts';
import { leave, refOf } from './settle.ts';
import { heldUse, isExempt, type Use, unitsOfWork, useForWork } from './use-of.ts';

export type Meter = {
  /** Returns the number of units reserved. @throws EntitlementsRefused naming every contract that has no unit left. */
  reserve(session: Session, scope: Scope, run: MeteredRun, work: Work, customers: string[]): Promise<number>;
  /** Draws for the customers in `served` and releases the rest of `customers`. Idempotent; a later call corrects an earlier one. */
  settle(
    session: Session,
    run: MeteredRun,
    work: Work,
    outcome: { customers: string[]; served: string[]; deliveredAt?: Map<string, number> },
  ): Promise<void>;
};

type Deps = {
  contracts: Pick<ContractRepository, 'allInForce'>;
  contractOf: KnownContracts;
  mark: MarkTicket;
};

type Share = {
  subject: Ticket;
  use: Use;
  held: { ticket: Ticket; use: Use; row: HoldingRow } | undefined;
  draws: boolean;
  since: number;
};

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

const sitesOf = ({ site, atSites = [] }: MeteredRun): readonly string[] =>
  site === undefined ? atSites : [site];

const requestsOf = ({ metered, serviceRequest, otherRequests = [] }: Metering) =>
  metered && serviceRequest ? [serviceRequest, ...otherRequests] : [];

const payersOf = (run: Metering, customers: string[]): string[] =>
  run.metered
    ? [...new Set(customers)].filter((customer) => !requestsOf(run).some((one) => one.customer === customer))
    : [];

export const meterOf = (store: StoreContext, { contracts, contractOf, mark }: Deps): Meter => {
  const { rows, now } = store;
  const systemScope = ({ tenant, no }: MeteredRun): Scope => ({ tenant, actor: systemActor, requestId: no });
  const causeOf = ({ actor: { id, kind }, requestId }: Scope, since: number): Cause => ({
    since,
    at: new Date(now()).toISOString(),
    actor: { id, kind },
    cause: { requestId },
  });
  const countsAt = (run: MeteredRun): number => run.deliveredAt ?? run.openedAt;
  const inForce = async (run: MeteredRun, { service }: Work, customer: string, named = run.underContract) =>
    contractForService(
      await contracts.allInForce(systemScope(run), customer, countsAt(run), sitesOf(run)),
      service,
      named,
    );
  const heldBy = (session: Session, run: MeteredRun, customers: string[]): Promise<HoldingRow[]> =>
    rows.holdings.find({ ...holdingsOfRun(run), customer: { $in: customers } }, { session }).toArray();

  /** Tells these customers' service requests that the run is under way or done, or with undefined that it is off. */
  const noteOnRequests = async (
    session: Session,
    run: MeteredRun,
    customers: string[],
    isDoneFor: (customer: string) => boolean | undefined,
  ): Promise<void> => {
    const { no, hours, days } = run;
    for (const request of requestsOf(run).filter(({ customer }) => customers.includes(customer))) {
      const isDone = isDoneFor(request.customer);
      await mark(session, systemScope(run), request.no, ({ ordered }) => ({
        ordered: [
          ...ordered.filter((one) => one.no !== no),
          ...(isDone === undefined ? [] : [{ no, hours, days, isDone }]),
        ].toSorted((a, b) => a.no.localeCompare(b.no, 'en')),
      }));
    }
  };

  /** A customer without a holding was exempt at opening, or was added by a later plan. */
  const shareOf = async (
    run: MeteredRun,
    work: Work,
    customer: string,
    row: HoldingRow | undefined,
    isServed: boolean,
  ): Promise<Share | undefined> => {
    const heldUnder = row && (await contractOf([refOf(row)]))(refOf(row));
    const held = row && { ticket: holderOf(row), use: heldUse(row, heldUnder), row };
    const isDrawn = row?.holding.settled === true && unitsOf(row) > 0;
    const isDelivery = isServed && !isDrawn && run.deliveredAt !== undefined;
    const since = isDelivery ? Math.min(countsAt(run), now()) : now();
    const contract =
      isServed && (isDelivery || !row)
        ? await inForce(run, work, customer, run.underContract ?? row?.contract)
        : undefined;
    const use = contract && useForWork(contract, work, countsAt(run));
    if (contract && use && use.key !== held?.use.key)
      return { subject: subjectOf(run, contract), use, held, draws: true, since };
    if (!held || !heldUnder) return undefined;
    // Work that slips past the end of the last contract keeps the unit that was reserved for it.
    const isCovered = !isDelivery || (contract ? use !== undefined : !held.row.holding.settled);
    return {
      subject: held.ticket,
      use: held.use,
      held,
      draws: isServed && isCovered && !isExempt(heldUnder, work),
      since,
    };
  };

  return {
    async reserve(session, scope, run, work, customers) {
      await noteOnRequests(session, run, customers, () => false);
      const payers = payersOf(run, customers);
      const found = await Promise.all(payers.map((customer) => inForce(run, work, customer)));
      const released = run.deliveredAt === undefined ? [] : await heldBy(session, run, payers);
      const cause = causeOf(scope, released.length > 0 ? now() : run.openedAt);
      const reservations = found.flatMap((contract) => {
        const use = contract && useForWork(contract, work, countsAt(run));
        return use
          ? [{ contract, record: subjectOf(run, contract), use, units: unitsOfWork(use, run), cause }]
          : [];
      });
      const { refused, entries } = await reserveEach(store, session, reservations, released);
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
    async settle(session, run, work, { customers, served, deliveredAt }) {
      await noteOnRequests(session, run, customers, (customer) => served.includes(customer) || undefined);
      const payers = payersOf(run, customers);
      if (payers.length === 0) return;
      const known = await heldBy(session, run, payers);
      const rowOf = new Map(known.map((row) => [row.customer, row]));
      const isServed = new Set(served);
      const shares: Share[] = [];
      for (const customer of payers) {
        const own = { ...run, deliveredAt: deliveredAt?.get(customer) ?? run.deliveredAt };
        const share = await shareOf(own, work, customer, rowOf.get(customer), isServed.has(customer));
        if (share) shares.push(share);
      }
      const uses = shares.flatMap(({ use, held }) => (held ? [use, held.use] : [use]));
      const counters = uses.filter(isCounted).map((use) => counterId(run, use));
      const book = await openBook(rows, session, counters, known);
      for (const { subject, use, held, draws, since } of shares) {
        const cause = causeOf(systemScope(run), since);
        const stays = held?.use.key === use.key;
        if (held && !stays) leave(book, { held, cause });
        const counter = book.counterOf(subject, use);
        const holding = held && stays ? held.row.holding : openHolding(counter, subject.no);
        const counted = asFarAs(
          (units) => settle(counter, holding, units, use.clause.atZero),
          draws ? unitsOfWork(use, run) : 0,
        );
        book.enter(subject, use, counted, draws ? 'drawn' : 'released', cause);
      }
      await book.write();
      await appendAudit(rows, session, book.entries());
    },
  };
};

export const drawsOf = (meter: Meter): Pick<Draws, 'reserve' | 'settle'> => ({
  async reserve(session, scope, draw) {
    await meter.reserve(session, scope, draw, draw.work, [draw.customer]);
  },
  settle: (session, draw, isServed) =>
    meter.settle(session, draw, draw.work, {
      customers: [draw.customer],
      served: isServed ? [draw.customer] : [],
    }),
});
