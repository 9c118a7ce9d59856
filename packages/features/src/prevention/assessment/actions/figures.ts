/** A site's monitoring and ticket figures, with which an assessment is prefilled. */

import type { Period } from '@perennial/domain/contracts/attainment/in-period';
import { isConclusive } from '@perennial/domain/contracts/coverage/rules';
import { percentOf } from '@perennial/domain/contracts/metrics/percent';
import type { TicketFact } from '@perennial/domain/contracts/quarterly-report/rules';
import { resolvedAt, ticketFact } from '@perennial/domain/contracts/quarterly-report/ticket-fact';
import { reportedPlace } from '@perennial/domain/desk/ticket/context/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { siteHealth } from '../../monitor/queries/figures.ts';
import type { Assessment } from '../rules.ts';

type Site = { id: string; customer: string };

/** Those opened in the period, under any of the customer's contracts. */
const ticketsAt = async (store: Store, scope: Scope, { id, customer }: Site, period: Period) => {
  const contracts = await store.contracts.list(scope);
  const all = await Promise.all(
    contracts
      .filter((one) => one.customer === customer)
      .map((contract) => store.reports.stories(scope, { contract, period, now: period.to + 1 })),
  );
  const stories = all
    .flat()
    .filter((one) => reportedPlace(one, 'site') === id && one.openedAt >= period.from);
  const facts: TicketFact[] = [];
  for (const story of stories) {
    const events = await everyItem((page) => store.tickets.timeline(scope, story.no, page));
    const fact = ticketFact({ ...story, events }, period.to);
    if (fact && fact.cancelledAt === undefined) facts.push(fact);
  }
  return { facts, clocks: stories.flatMap(({ clocks }) => clocks).filter(({ kind }) => kind === 'sla') };
};

export const siteFiguresOf = async (
  store: Store,
  { tenant, requestId }: Scope,
  site: Site,
  period: Period,
): Promise<Assessment['figures']> => {
  const scope: Scope = { tenant, requestId, actor: systemActor };
  const [health, outages, { facts, clocks }, gaps] = await Promise.all([
    siteHealth(store, scope, site.id, period, period.to),
    store.outages.within(tenant, [site.id], period),
    ticketsAt(store, scope, site, period),
    store.openings.gaps({ ...scope, customer: site.customer }, period),
  ]);
  const decided = clocks.filter(({ state }) => state === 'met' || state === 'breached');
  const isCovered = [...gaps.values()].every(isConclusive);
  /** Too few days of records cannot show a flawless period. */
  const recorded = (value: number | null, flawless: number): number | null =>
    !isCovered && value === flawless ? null : value;
  const count = (test: (ticket: TicketFact) => boolean): number | null =>
    recorded(facts.filter(test).length, 0);
  const solutions = facts.flatMap((one) => one.solutions);
  const durations = facts
    .map((one) => (resolvedAt(one) ?? Number.NaN) - one.openedAt)
    .filter(Number.isFinite);
  const interfaces = outages.filter((one) => one.interface !== undefined).length;
  // Without enough monitoring, nobody knows that there was no outage.
  const monitored = (n: number): number | null => (!health.isConclusive && n === 0 ? null : n);
  return {
    'availability': health.isConclusive ? health.availabilityPct : null,
    'outages': monitored(outages.length - interfaces),
    'interface-failures': monitored(interfaces),
    'response-time': health.responseMs,
    'tickets': recorded(facts.length, 0),
    'urgent-incidents': count(({ level }) => level === 'P1' || level === 'P2'),
    'sla-attainment': recorded(
      percentOf(decided.filter(({ state }) => state === 'met').length, decided.length),
      100,
    ),
    'resolution-time':
      durations.length === 0
        ? null
        : Math.round(durations.reduce((a, b) => a + b) / durations.length / 36_000) / 100,
    'reopen-rate': recorded(
      percentOf(solutions.filter(({ reopenedAt }) => reopenedAt !== undefined).length, solutions.length),
      0,
    ),
    'data-faults': count((one) => one.class === 'data'),
    'configuration-faults': count((one) => one.class === 'configuration'),
    'interface-faults': count((one) => one.class === 'interface'),
    'code-faults': count((one) => one.class === 'code'),
    'questions': count(({ type }) => type === 'question'),
    'changes': count(({ type }) => type === 'change'),
  };
};
