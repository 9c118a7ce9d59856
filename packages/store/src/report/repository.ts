import type { ClockFigure } from '@perennial/domain/attainment/rules';
import { allRounds } from '@perennial/domain/sla/rounds';
import type { Clock } from '@perennial/domain/sla/rules';
import { reportedPlace } from '@perennial/domain/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { StoreContext } from '../core/context.ts';
import { asIs, inPeriod } from '../core/reach.ts';
import type { ReportRepository } from '../ports.ts';
import { ticketNo } from '../ticket/number.ts';
import { notRefiled } from '../ticket/readers.ts';
import { ticketKey } from '../ticket/row.ts';
import { dueCounts } from './due.ts';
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

export const reportRepository = ({ rows }: StoreContext): ReportRepository => ({
  async clockFigures(scope, range) {
    const query = queryOf(scope, range);
    if (!query) return [];
    const found = await promisedBy(rows, query);
    const ids = [...found.keys()].map((number) => ticketKey(scope.tenant, ticketNo(number)));
    const figures: ClockFigure[] = [];
    for (let i = 0; i < ids.length; i += together)
      figures.push(...(await toldOf(rows, ids.slice(i, i + together))).flatMap(figuresOf));
    return figures.filter(query.isWanted);
  },
  async promiseCounts(scope, range) {
    const query = queryOf(scope, range);
    return query ? countsOf(await promisedBy(rows, query), query) : [];
  },
  stories: (scope, range) => storiesOf(rows, scope, range),
  ratings: (scope, period) => ratingsIn(rows, scope, period),
  dueCounts: (scope, range) => dueCounts(rows, scope, range),
  async openCounts(scope) {
    const own = {
      ...(scope.customer === undefined ? {} : { customer: scope.customer }),
      ...inPeriod(scope, 'openedAt', asIs),
    };
    const groups = await rows.tickets
      .aggregate<{ _id: { state: ClockCount['state']; level: ClockCount['level'] }; count: number }>([
        { $match: { tenant: scope.tenant, ...own, ...notRefiled } },
        { $group: { _id: { state: '$state', level: '$level' }, count: { $sum: 1 } } },
        { $sort: { _id: 1 } },
      ])
      .toArray();
    return groups.map(({ _id, count }) => ({ ..._id, count }));
  },
});

type ClockCount = Awaited<ReturnType<ReportRepository['openCounts']>>[number];
