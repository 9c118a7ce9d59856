import type { Period } from '@perennial/domain/contracts/attainment/in-period';
import type { ClockFigure, PromiseCount } from '@perennial/domain/contracts/attainment/rules';
import { allRounds } from '@perennial/domain/contracts/sla/rounds';
import type { Clock } from '@perennial/domain/contracts/sla/rules';
import { reportedPlace } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Rating } from '@perennial/domain/desk/ticket/satisfaction';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { ticketNo } from '../../desk/ticket/number.ts';
import { dueCounts } from './due.ts';
import type { DueCount, DueRange, FigureRange, StoryRange, TicketStory } from './port.ts';
import { countsOf, promisedBy, queryOf } from './promises.ts';
import { ratingsIn } from './ratings.ts';
import { storiesOf } from './stories.ts';

/** All that figures are made of: many whole records are more than anybody waits for. */
const told = {
  '_id': 1,
  'record.no': 1,
  'record.customer': 1,
  'record.module': 1,
  'record.sources': 1,
  'record.group': 1,
  'record.openedAt': 1,
  'record.clocks.level': 1,
  'record.clocks.kind': 1,
  'record.clocks.name': 1,
  'record.clocks.state': 1,
  'record.clocks.dueAt': 1,
  'record.clocks.breachedAt': 1,
  'record.clocks.earlier': 1,
} as const;
type Told = {
  _id: string;
  record: Pick<TicketRecord, 'no' | 'customer' | 'module' | 'sources' | 'group' | 'openedAt'> & {
    clocks: Pick<Clock, 'level' | 'kind' | 'name' | 'state' | 'dueAt' | 'breachedAt' | 'earlier'>[];
  };
};

const figuresOf = ({ record }: Told): ClockFigure[] =>
  allRounds(record.clocks).map((clock) => ({
    ticket: record.no,
    customer: record.customer,
    module: reportedPlace(record, 'module'),
    level: clock.level,
    ...(record.group === undefined ? {} : { group: record.group }),
    kind: clock.kind,
    clock: clock.name,
    state: clock.state,
    dueAt: clock.dueAt,
    ...(clock.breachedAt === undefined ? {} : { breachedAt: clock.breachedAt }),
    openedAt: record.openedAt,
  }));

/** Tickets read at once. */
const together = 2_000;

const toldOf = async ({ tickets, archive }: StoreContext['rows'], ids: string[]): Promise<Told[]> => {
  const open = await tickets
    .find({ _id: { $in: ids } })
    .project<Told>(told)
    .toArray();
  const seen = new Set(open.map(({ _id }) => _id));
  const rest = { _id: { $in: ids.filter((id) => !seen.has(id)) } };
  return [...open, ...(await archive.find(rest).project<Told>(told).toArray())];
};

export const reportRepository = ({ rows }: StoreContext) => ({
  /** A customer gets `sla` clocks only. */
  async clockFigures(scope: Scope, range: FigureRange): Promise<ClockFigure[]> {
    const query = queryOf(scope, range);
    if (!query) return [];
    const found = await promisedBy(rows, query);
    const ids = [...found.keys()].map((number) => tenantKey(scope.tenant, ticketNo(number)));
    const figures: ClockFigure[] = [];
    for (let i = 0; i < ids.length; i += together)
      figures.push(...(await toldOf(rows, ids.slice(i, i + together))).flatMap(figuresOf));
    return figures.filter(query.isWanted);
  },
  /** The same promises, counted: whoever needs no single ticket gets a year at once. */
  async promiseCounts(scope: Scope, range: FigureRange): Promise<PromiseCount[]> {
    const query = queryOf(scope, range);
    return query ? countsOf(await promisedBy(rows, query), query) : [];
  },
  /**
   * The contract's tickets that a period is about: opened before its end, and changed since it began or with a promise due
   * in it; by number. A customer gets `sla` clocks only.
   */
  stories: (scope: Scope, range: StoryRange): Promise<TicketStory[]> => storiesOf(rows, scope, range),
  /** The scores that customers gave in the period, under any contract. Every satisfaction figure is made of these. */
  ratings: (scope: Scope, period: Period): Promise<Rating[]> => ratingsIn(rows, scope, period),
  /** Of all contracts, without those that are not decided yet. */
  dueCounts: (scope: Scope, range: DueRange): Promise<DueCount[]> => dueCounts(rows, scope, range),
});

export type ReportRepository = ReturnType<typeof reportRepository>;
