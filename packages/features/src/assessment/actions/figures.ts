/** A site's monitoring and ticket figures, with which an assessment is prefilled. */

import type { Period } from '@perennial/domain/attainment/in-period';
import { percentOf } from '@perennial/domain/metrics/percent';
import type { TicketFact } from '@perennial/domain/quarterly-report/rules';
import { resolvedAt, ticketFact } from '@perennial/domain/quarterly-report/ticket-fact';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import { siteHealth } from '../../monitor/queries/figures.ts';
import type { Store } from '../../store.ts';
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
  const stories = all.flat().filter(({ site, openedAt }) => site === id && openedAt >= period.from);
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
  const [health, outages, { facts, clocks }] = await Promise.all([
    siteHealth(store, scope, site.id, period, period.to),
    store.outages.within(tenant, [site.id], period),
    ticketsAt(store, scope, site, period),
  ]);
  const decided = clocks.filter(({ state }) => state === 'met' || state === 'breached');
  const count = (test: (ticket: TicketFact) => boolean): number => facts.filter(test).length;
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
    'tickets': facts.length,
    'urgent-incidents': count(({ level }) => level === 'P1' || level === 'P2'),
    'sla-attainment': percentOf(decided.filter(({ state }) => state === 'met').length, decided.length),
    'resolution-time':
      durations.length === 0
        ? null
        : Math.round(durations.reduce((a, b) => a + b) / durations.length / 36_000) / 100,
    'reopen-rate': percentOf(
      solutions.filter(({ reopenedAt }) => reopenedAt !== undefined).length,
      solutions.length,
    ),
    'data-faults': count((one) => one.class === 'data'),
    'configuration-faults': count((one) => one.class === 'configuration'),
    'interface-faults': count((one) => one.class === 'interface'),
    'code-faults': count((one) => one.class === 'code'),
    'questions': count(({ type }) => type === 'question'),
    'changes': count(({ type }) => type === 'change'),
  };
};
