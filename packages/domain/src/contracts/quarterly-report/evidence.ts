/** The records behind each figure. The dictionary gives the formulas in words; this is where they are in code. */

import { isSatisfied } from '../../desk/ticket/satisfaction.ts';
import type { MetricId } from '../metrics/rules.ts';
import type { WorkTicket } from '../work-done/rules.ts';
import { isTold } from './is-told.ts';
import type {
  ChangeFact,
  CreditFact,
  EvidenceRow,
  PromiseFact,
  QuarterFacts,
  Score,
  TicketFact,
} from './rules.ts';
import { isAnswered, resolvedAt } from './ticket-fact.ts';
import { worthOf } from './worth.ts';

type RowsOf = (facts: QuarterFacts) => EvidenceRow[];

const ofTicket = ({ no, module, level }: TicketFact, more: Partial<EvidenceRow>): EvidenceRow => ({
  id: no,
  module,
  level,
  ...more,
});

/** A row for each ticket that `at` places in the period. */
const tickets =
  (
    atOf: (ticket: TicketFact) => number | undefined,
    more: (ticket: TicketFact, at: number) => Partial<EvidenceRow> = () => ({}),
  ): RowsOf =>
  (facts) =>
    facts.tickets.flatMap((ticket) => {
      const at = atOf(ticket);
      return isTold(facts, at) ? [ofTicket(ticket, { at, ...more(ticket, at) })] : [];
    });

const openedAt = ({ openedAt: at }: TicketFact): number => at;

const newAt = (ticket: TicketFact): number | undefined => (ticket.imported ? undefined : ticket.openedAt);

/** Adds the tickets without measured times that `atOf` places in the period, unless they have a row already. */
const withUntimed =
  (
    timed: RowsOf,
    atOf: (ticket: WorkTicket, facts: QuarterFacts) => number | undefined,
    more: (ticket: WorkTicket) => Partial<EvidenceRow> = () => ({}),
  ): RowsOf =>
  (facts) => {
    const own = timed(facts);
    const known = new Set(own.map(({ id }) => id));
    const others = (facts.untimed ?? []).flatMap((ticket) => {
      const { no: id, module, level } = ticket;
      const at = atOf(ticket, facts);
      return isTold(facts, at) && !known.has(id) ? [{ id, module, level, at, ...more(ticket) }] : [];
    });
    return [...own, ...others];
  };

export const isFault = ({ type }: Pick<TicketFact, 'type'>): boolean =>
  type === 'incident' || type === 'alert';

const classOf = (ticket: Pick<TicketFact, 'class'>): Partial<EvidenceRow> => ({
  class: ticket.class ?? 'unclassified',
});

const faults = withUntimed(
  tickets((ticket) => (isFault(ticket) ? newAt(ticket) : undefined), classOf),
  (ticket) => (isFault(ticket) ? ticket.openedAt : undefined),
  classOf,
);

const backlog: RowsOf = ({ tickets: all, until }) =>
  all
    .filter((ticket) => ticket.cancelledAt === undefined && resolvedAt(ticket) === undefined)
    .map((ticket) => ofTicket(ticket, { at: ticket.openedAt, amount: until - ticket.openedAt }));

const resolved = tickets(resolvedAt, (ticket, at) => ({ amount: at - ticket.openedAt - ticket.waitedMs }));

const allResolved = withUntimed(
  tickets(resolvedAt, (ticket) => (isAnswered(ticket) ? { answered: true } : {})),
  (ticket) => ticket.resolvedAt,
);

const allBacklog = withUntimed(
  (facts) => backlog(facts).map(({ amount: _, ...row }) => row),
  (ticket, { until }) => ((ticket.resolvedAt ?? until) >= until ? ticket.openedAt : undefined),
);

/** A promise to the customer that was kept or broken. */
export const isDecided = ({ kind, outcome }: PromiseFact): boolean => kind === 'sla' && outcome !== 'running';

/** Void credits are as if they had never been granted, reversed ones were taken back. */
export const isCredited = ({ state }: Pick<CreditFact, 'state'>): boolean =>
  state !== 'void' && state !== 'reversed' && state !== 'waived';

const changes =
  (atOf: (change: ChangeFact) => number | undefined, isGood: (change: ChangeFact) => boolean): RowsOf =>
  (facts) =>
    facts.changes.flatMap((change) => {
      const at = atOf(change);
      return isTold(facts, at) ? [{ id: change.no, at, counts: isGood(change) }] : [];
    });

const scoresOf = ({ ratings, tickets: all }: QuarterFacts): Score[] =>
  ratings ??
  all.flatMap(({ no: id, module, level, rated }) => (rated ? { id, module, level, ...rated } : []));

const drawn = tickets(openedAt, ({ drawn: of }) => (of ? { service: of.service, ...worthOf(of) } : {}));

const rows: Record<MetricId, RowsOf> = {
  'tickets-opened': withUntimed(
    tickets(newAt, ({ channel }) => (channel ? { channel } : {})),
    (ticket) => ticket.openedAt,
  ),
  'tickets-resolved': allResolved,
  'backlog': allBacklog,
  'backlog-age': backlog,
  'sla-attainment': ({ promises }) =>
    promises.filter(isDecided).map(({ ticket: id, module, level, clock, dueAt, outcome }) => ({
      id,
      module,
      level,
      clock,
      counts: outcome === 'met',
      ...(dueAt === null ? {} : { at: dueAt }),
    })),
  'first-response-time': tickets(
    ({ respondedAt }) => respondedAt,
    (ticket, at) => ({ amount: at - ticket.openedAt }),
  ),
  'resolution-time': resolved,
  'handling-efficiency': (facts) =>
    [allResolved, allBacklog].flatMap((of) =>
      of(facts).map(({ answered: _, ...row }) => ({ ...row, counts: of === allResolved })),
    ),
  'first-contact-resolution': tickets(resolvedAt, ({ asked, solutions }) => ({
    counts: asked === 0 && solutions.length === 1,
  })),
  'reopen-rate': (facts) =>
    facts.tickets.flatMap((ticket) =>
      ticket.solutions
        .filter(({ at }) => isTold(facts, at))
        .map(({ at, reopenedAt }) => ofTicket(ticket, { at, counts: reopenedAt !== undefined })),
    ),
  'faults-by-class': faults,
  'faults-by-module': faults,
  'change-success-rate': changes(
    ({ state, endedAt }) => (state === 'closed' || state === 'rolled-back' ? endedAt : undefined),
    ({ state }) => state === 'closed',
  ),
  'rollback-success-rate': changes(
    ({ rollback }) => rollback?.at,
    ({ rollback }) => rollback?.result === 'equal',
  ),
  'change-lead-time': (facts) =>
    facts.changes.flatMap(({ no: id, state, askedAt, endedAt: at }) =>
      state === 'closed' && askedAt !== undefined && isTold(facts, at)
        ? [{ id, at, amount: at - askedAt }]
        : [],
    ),
  'satisfaction': (facts) =>
    scoresOf(facts)
      .filter(({ at }) => isTold(facts, at))
      .map(({ value, ...row }) => ({ ...row, counts: isSatisfied(value) })),
  'service-credits': ({ credits }) =>
    credits.filter(isCredited).map(({ id, clause, amount }) => ({ id, clause, amount })),
  'entitlement-use': (facts) =>
    drawn(facts)
      .filter(({ service }) => service !== undefined)
      .map(({ amount: _, ...row }) => row),
  'services-used': (facts) =>
    facts.work?.map((one) => ({ id: one.id, at: one.at, service: one.service, ...worthOf(one) })) ??
    drawn(facts).filter(({ amount }) => amount !== undefined),
};

const byId = new Intl.Collator('en', { numeric: true });

/** By number, then by time: the same facts are the same rows. */
export const evidenceOf = (facts: QuarterFacts, metric: MetricId): EvidenceRow[] =>
  rows[metric](facts).toSorted((a, b) => byId.compare(a.id, b.id) || (a.at ?? 0) - (b.at ?? 0));
