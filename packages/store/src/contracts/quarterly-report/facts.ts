/** Gathers what a report is reckoned from, as it stood at an instant, from where it was written down first. */

import { isOf } from '@perennial/domain/contracts/attainment/in-period';
import { periodDates } from '@perennial/domain/contracts/attainment/period';
import { concessionFacts } from '@perennial/domain/contracts/concession/in-period';
import { headOf } from '@perennial/domain/contracts/contract/head';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { reportedState } from '@perennial/domain/contracts/credit/dispute';
import type { Evidence } from '@perennial/domain/contracts/obligation/rules';
import { isTold } from '@perennial/domain/contracts/quarterly-report/is-told';
import type { Prevention } from '@perennial/domain/contracts/quarterly-report/prevention/rules';
import { promiseFacts } from '@perennial/domain/contracts/quarterly-report/promise-facts';
import type {
  ActionFact,
  ChangeFact,
  DrawFact,
  PromiseFact,
  QuarterFacts,
  TicketFact,
  UseFact,
} from '@perennial/domain/contracts/quarterly-report/rules';
import {
  factData,
  factKinds,
  type TicketHappening,
  ticketFact,
} from '@perennial/domain/contracts/quarterly-report/ticket-fact';
import { allRounds } from '@perennial/domain/contracts/sla/rounds';
import { summarizeWork } from '@perennial/domain/contracts/work-done/summarize';
import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { positionAt } from '../../core/reach.ts';
import { readAhead } from '../../core/read-ahead.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { RegisterRepository } from '../../customers/register/repository.ts';
import type { ChangeRepository } from '../../delivery/change/repository.ts';
import { everyItem } from '../../every-item.ts';
import type { OversightRepository } from '../../platform/oversight/repository.ts';
import type { AnyRecordTypes, RepositoriesOf } from '../../platform/record/repository.ts';
import type { CalendarRepository } from '../calendar/repository.ts';
import { concessionRepository } from '../concession/repository.ts';
import { bookingSpan } from '../contract/effective.ts';
import { feeFor, historyOf } from '../contract/history.ts';
import type { ContractRepository } from '../contract/repository.ts';
import { creditsIn } from '../credit/in-period.ts';
import type { CreditRepository } from '../credit/repository.ts';
import { holdingId } from '../entitlement/book.ts';
import type { HoldingState } from '../entitlement/holding-row.ts';
import { stateBefore } from '../entitlement/ledger.ts';
import type { EntitlementRepository } from '../entitlement/repository.ts';
import { openingRepository } from '../opening/repository.ts';
import type { TicketStory } from '../report/port.ts';
import { ratingsIn } from '../report/ratings.ts';
import { storyBatches } from '../report/stories.ts';
import { namesOf } from './names.ts';
import { workTickets } from './work-done.ts';

export type FactDeps = {
  calendars: Pick<CalendarRepository, 'lookup'>;
  changes: Pick<ChangeRepository, 'list'>;
  credits: Pick<CreditRepository, 'list'>;
  entitlements: Pick<EntitlementRepository, 'use' | 'charges'>;
  contracts: Pick<ContractRepository, 'get' | 'versions' | 'siteCover'>;
  registers: Pick<RegisterRepository, 'list'>;
  improvements: Pick<RepositoriesOf<AnyRecordTypes>['improvements'], 'list'>;
  oversight: Pick<OversightRepository, 'reviews'>;
  prevention: (
    scope: Scope,
    contract: Contract,
    period: { from: number; to: number },
  ) => Promise<Prevention | undefined>;
  /** The work of a period other than tickets. */
  deliveredWork: (
    scope: Scope,
    contract: Contract,
    period: { from: number; to: number },
  ) => Promise<Evidence[]>;
};

export type Of = { scope: Scope; contract: Contract; period: QuarterFacts['period']; until: number };

/** Without a migration's tickets, which are in its own report. */
export async function* ticketBatches({ rows }: StoreContext, { scope, contract, period, until }: Of) {
  for await (const batch of storyBatches(rows, scope, { contract, period, now: until }, [
    'milestones',
    'imported',
  ]))
    yield batch.filter(({ run }) => run === undefined);
}

/** Nothing for a ticket that has reserved something at most. */
const drawnOf = (row: HoldingState | undefined): DrawFact | undefined => {
  if (!row) return undefined;
  const { service, unit, holding, uncovered, rate } = row;
  const units = holding.drawn + holding.billed + uncovered;
  return units === 0 ? undefined : { service, unit, units, ...(rate === undefined ? {} : { rate }) };
};

type Told = { no: string; seq: number; event: TicketHappening };
const told = {
  '_id': 0,
  'no': 1,
  'seq': 1,
  'event.kind': 1,
  'event.at': 1,
  'event.actor.kind': 1,
  ...Object.fromEntries(factData.map((field) => [`event.data.${field}`, 1])),
};

const ticketsOf = async (
  { rows }: StoreContext,
  { scope: { tenant }, period, until }: Of,
  records: TicketStory[],
): Promise<TicketFact[]> => {
  const [held, found] = await Promise.all([
    rows.holdings.find({ _id: { $in: records.map(holdingId) } }).toArray(),
    rows.events
      .find(
        { tenant, 'no': { $in: records.map(({ no }) => no) }, 'event.kind': { $in: factKinds } },
        { batchSize: 10_000 },
      )
      .project<Told>(told)
      .toArray(),
  ]);
  const drawn = new Map(held.map((row) => [row.ticket, drawnOf(stateBefore(row, period.to))]));
  const streams = Map.groupBy(
    found.toSorted((a, b) => a.seq - b.seq),
    ({ no }) => no,
  );
  return records.flatMap((record) => {
    const events = (streams.get(record.no) ?? []).map(({ event }) => event);
    const [fact, of] = [ticketFact({ ...record, events }, until), drawn.get(record.no)];
    return fact && of ? { ...fact, drawn: of } : (fact ?? []);
  });
};

export const promisesOf = async (
  { calendars }: Pick<FactDeps, 'calendars'>,
  { scope, contract, until, ...of }: Of,
  records: TicketStory[],
): Promise<PromiseFact[]> => {
  const period = { ...of.period, ...bookingSpan(contract, of.period) };
  const hours = records.flatMap(({ clocks }) =>
    allRounds(clocks)
      .filter((clock) => isOf(clock, period, until))
      .map((clock) => clock.hours),
  );
  return promiseFacts(records, { period, until }, await calendars.lookup(scope.tenant, hours));
};

const useOf = async (
  { entitlements }: FactDeps,
  { scope, contract, period: { to }, until }: Of,
): Promise<UseFact[]> => {
  // The end itself lies in the next period already.
  const found = await entitlements.use(scope, contract, until - 1, to);
  return found.map(({ service, unit, period, limit, reserved, drawn, billed }) => ({
    service,
    unit,
    period,
    limit,
    reserved,
    drawn,
    billed,
  }));
};

const pricesOf = async (
  { contracts, entitlements }: FactDeps,
  { scope, contract, period }: Of,
): Promise<Pick<QuarterFacts, 'fee' | 'work'>> => {
  const history = await historyOf(contracts, scope, contract.id);
  const term = history.at(-1)?.contract ?? contract;
  const span = bookingSpan(term, period);
  const work = (await entitlements.charges(scope, contract)).flatMap(
    ({ subject, at, service, unit, units, rate }) =>
      rate !== undefined && span.from <= at && at < span.to
        ? { id: subject, at, service, unit, units, rate }
        : [],
  );
  if (!contract.annualFee) return { work };
  return { work, fee: feeFor(history, periodDates(period.name)) };
};

/**
 * When the plan behind each upgrade of a site was signed, by the number of its change. One approval may be for the sites of
 * several customers, none of whom could read it: of it nothing but the instant is told.
 */
const signedAt = async (
  { rows }: StoreContext,
  tenant: string,
  changes: readonly ChangeRecord[],
): Promise<Map<string, number>> => {
  const upgrades = changes.flatMap(({ no, source, approval }) =>
    source?.type === 'upgrade' && approval !== undefined ? [{ no, key: tenantKey(tenant, approval) }] : [],
  );
  const keys = [...new Set(upgrades.map(({ key }) => key))];
  const found = await rows.approvals.find({ _id: { $in: keys } }).toArray();
  const approved = new Map(found.map(({ _id, record }) => [_id, record.approvedAt]));
  return new Map(
    upgrades.flatMap(({ no, key }) => {
      const at = approved.get(key);
      return at === undefined ? [] : [[no, at]];
    }),
  );
};

const changesOf = async (
  context: StoreContext,
  { changes, contracts }: FactDeps,
  of: Of,
): Promise<ChangeFact[]> => {
  const all = await everyItem((page) => changes.list(of.scope, page));
  const cover = await contracts.siteCover(of.scope, of.contract);
  const found = all
    .filter(({ sites, openedAt }) => sites.length === 0 || sites.some((site) => cover.has(site, openedAt)))
    .filter(({ endedAt, rollback }) => isTold(of, endedAt) || isTold(of, rollback?.at));
  const signed = await signedAt(context, of.scope.tenant, found);
  return found
    .map(({ no, state, risk, openedAt, endedAt, rollback }) => ({
      no,
      state,
      risk,
      askedAt: signed.get(no) ?? openedAt,
      ...(endedAt === undefined ? {} : { endedAt }),
      ...(rollback ? { rollback: { at: rollback.at, result: rollback.result } } : {}),
    }))
    .toReversed();
};

/** People and groups are the vendor's; those that a report names are named to its customer. */
const vendorOf = ({ customer: _, ...wide }: Scope): Scope => wide;

/** Those that were open at some time in the period. */
const actionsOf = async (
  { improvements, registers }: FactDeps,
  { scope, contract, period, until }: Of,
): Promise<ActionFact[]> => {
  const { items: found } = await improvements.list(scope, { contract: contract.id });
  const people =
    found.length === 0 ? [] : await everyItem((page) => registers.list(vendorOf(scope), 'people', page));
  return found
    .filter(({ openedAt, closedAt = until }) => openedAt < until && period.from <= closedAt)
    .map((action) =>
      (action.closedAt ?? 0) < period.to ? action : { ...action, state: 'open' as const, outcome: undefined },
    )
    .map(({ no, what, because, owner: id, dueOn, state, outcome, openedAt }) => ({
      no,
      what,
      dueOn,
      state,
      openedAt,
      owner: { id, name: people.find((one) => one.id === id)?.name ?? id },
      ...(because === undefined ? {} : { because }),
      ...(outcome === undefined ? {} : { outcome }),
    }));
};

const termsOf = (contract: Contract): QuarterFacts['contract'] => {
  const { annualFee, feeAdjustment, unentered } = contract;
  return {
    ...headOf(contract),
    ...(unentered && { unentered }),
    ...(annualFee === undefined ? {} : { annualFee }),
    ...(feeAdjustment === undefined ? {} : { feeAdjustment }),
  };
};

/** `scope` reaches the contract's customer and nobody else: whoever asks gets the same facts. */
export const quarterFacts =
  (context: StoreContext, deps: FactDeps) =>
  async (of: Of, batches = ticketBatches(context, of)): Promise<QuarterFacts> => {
    const { scope, contract, period, until } = of;
    const [tickets, promises]: [TicketFact[], PromiseFact[]] = [[], []];
    for await (const records of readAhead(batches)) {
      tickets.push(...(await ticketsOf(context, of, records)));
      promises.push(...(await promisesOf(deps, of, records)));
    }
    const concessions = concessionFacts(
      await concessionRepository(context).list(scope, { contract: contract.id }),
      bookingSpan(contract, period),
    );
    const untracked = (contract.otherClauses ?? []).map(({ title, text }) => ({ title, text }));
    const credits = await creditsIn(deps.credits, scope, contract, period);
    const smallTeamApprovals = await context.rows.approvals.countDocuments({
      'tenant': scope.tenant,
      // Both values, so that the index's next field bounds the scan.
      'open': { $in: [true, false] },
      'position': { $gte: positionAt(period.from), $lt: positionAt(until) },
      'customer': contract.customer,
      'record.policy.preset': 'small-team',
    });
    const span = { from: period.from, to: until };
    const unmeasured = await openingRepository(context).unmeasured(scope, contract, span);
    const handled = await workTickets({ rows: context.rows, tenant: scope.tenant, contract }, tickets, span);
    const timed = new Set(tickets.flatMap(({ no, imported }) => (imported ? [] : no)));
    const untimed = handled.filter(({ no }) => !timed.has(no));
    return {
      v: 1,
      ...(untimed.length > 0 && { untimed }),
      ...(unmeasured && { unmeasured }),
      workDone: summarizeWork(handled, await deps.deliveredWork(scope, contract, span), span),
      contract: termsOf(contract),
      period,
      until,
      tickets,
      ratings: (await ratingsIn(context.rows, scope, { from: period.from, to: until })).flatMap(
        ({ customer: _, contract: id, ...score }) => (id === contract.id ? score : []),
      ),
      promises,
      credits: credits
        .map(({ id, ticket, currency, credit }) => ({
          id,
          ticket,
          clause: credit.clause,
          state: reportedState(credit),
          amount: credit.amount,
          currency,
        }))
        .toReversed(),
      use: await useOf(deps, of),
      ...(await pricesOf(deps, of)),
      changes: await changesOf(context, deps, of),
      actions: await actionsOf(deps, of),
      ...(concessions.length > 0 && { concessions }),
      ...(untracked.length > 0 && { untracked }),
      ...(smallTeamApprovals > 0 && { smallTeamApprovals }),
      reviews: await deps.oversight.reviews(scope, { contract: contract.id, period: period.name }),
      prevention: await deps.prevention(scope, contract, { from: period.from, to: until }),
      names: await namesOf(deps.registers, vendorOf(scope), contract.customer, [
        ...tickets,
        ...(unmeasured?.imported ?? []),
        ...untimed.flatMap(({ module }) => (module === undefined ? [] : { module })),
      ]),
    };
  };
