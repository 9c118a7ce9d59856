/** The records behind each figure. The dictionary gives the formulas in words; this is where they are in code. */
import type { MetricId } from '../metrics/rules.ts';
import { isSatisfied } from '../ticket/satisfaction.ts';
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

export const isFault = ({ type }: TicketFact): boolean => type === 'incident' || type === 'alert';

const faults = tickets(
  (ticket) => (isFault(ticket) ? newAt(ticket) : undefined),
  (ticket) => ({ class: ticket.class ?? 'unclassified' }),
);

const backlog: RowsOf = ({ tickets: all, until }) =>
  all
    .filter((ticket) => ticket.cancelledAt === undefined && resolvedAt(ticket) === undefined)
    .map((ticket) => ofTicket(ticket, { at: ticket.openedAt, amount: until - ticket.openedAt }));

const resolved = tickets(resolvedAt, (ticket, at) => ({ amount: at - ticket.openedAt - ticket.waitedMs }));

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
  'tickets-opened': tickets(newAt, ({ channel }) => (channel ? { channel } : {})),
  'tickets-resolved': tickets(resolvedAt, (ticket) => (isAnswered(ticket) ? { answered: true } : {})),
  'backlog': (facts) => backlog(facts).map(({ amount: _, ...row }) => row),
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
    [resolved, backlog].flatMap((of) =>
      of(facts).map(({ amount: _, ...row }) => ({ ...row, counts: of === resolved })),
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
