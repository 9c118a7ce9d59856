import type { Scope } from '@perennial/domain/scope/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { isEnded, nobody } from '@perennial/domain/ticket/rules';
import { among, equal, isWithin, meets, type Opened, placesOf, type Test } from '../archive-index/find.ts';
import {
  type ArchiveIndexRow,
  type Asked,
  pageOf as indexPageOf,
  pageSize,
  wordsOf,
} from '../archive-index/row.ts';
import type { StoreContext } from '../core/context.ts';
import { numberCursor, pageOf } from '../core/cursor.ts';
import { cachedByVersion } from '../core/lru-cache.ts';
import { reach } from '../core/reach.ts';
import type { TicketFilter } from '../ports.ts';
import { counterOf, firstNumber, ticketNo } from './number.ts';
import { type TicketRow, ticketKey } from './row.ts';

type Query = {
  tenant: string;
  /** Narrows the read of open tickets. `tests` has it too. */
  customer: string | undefined;
  tests: Test[];
  opened: Opened | undefined;
  states: readonly string[] | undefined;
  /** Conditions on the record itself. Custom values may be personal data, so the archive index has none. */
  custom: Record<string, unknown>;
};

/** Customers get only their own tickets. Filtering by another customer returns nothing. */
const queryOf = (scope: Scope, f: TicketFilter): Query | undefined => {
  const own = reach(scope, 'ticket.read');
  if (!own) return undefined;
  const { sla, tag, majorIncident } = f;
  // Customers do not see these, and must not learn them by filtering.
  if (own.customer !== undefined && (tag ?? majorIncident) !== undefined) return undefined;
  return {
    tenant: own.tenant,
    customer: own.customer ?? f.customer,
    opened: scope.period,
    states: f.state,
    custom: {
      ...(f.requestType && { 'record.requestType.no': f.requestType }),
      ...(f.field && { 'record.fields.text': f.field.text, 'record.fields': { $elemMatch: f.field } }),
    },
    tests: [
      ...equal('customer', own.customer),
      ...equal('customer', f.customer),
      ...equal('site', f.site),
      ...equal('module', f.module),
      ...equal('assignee', f.assignee),
      ...equal('majorIncident', majorIncident),
      ...(tag === undefined
        ? []
        : [{ of: 'tags', holds: (word) => word.split(',').includes(tag) } satisfies Test]),
      ...among('state', f.state),
      ...among('level', f.level),
      ...(sla === undefined
        ? []
        : [{ of: 'sla', holds: (word) => word.split(' ').includes(sla) } satisfies Test]),
    ],
  };
};

/** Numbers in [from, to). */
type Window = { from: number; to: number };

const filterFields = {
  _id: 0,
  number: 1,
  customer: 1,
  site: 1,
  module: 1,
  state: 1,
  level: 1,
  assignee: 1,
  sla: 1,
  openedAt: 1,
  position: 1,
  tags: 1,
  majorIncident: 1,
} as const;

type Found = { number: number /** Of its last change; none once it is archived. */; position?: number };

/** The range of numbers bounds the scan. */
const openIn = async (
  { tickets }: StoreContext['rows'],
  { tenant, customer, tests, opened, states, custom }: Query,
  { from, to }: Window,
): Promise<Found[]> => {
  const found = await tickets
    .find({
      tenant,
      ...(customer && { customer }),
      ...custom,
      ...(states ? { state: { $in: states } } : {}),
      number: { $gte: from, $lt: to },
    })
    .project<Asked & Pick<TicketRow, 'number' | 'openedAt' | 'position'>>(filterFields)
    .toArray();
  return found
    .filter(
      (row) =>
        isWithin(row.openedAt, opened) &&
        meets({ ...(!isEnded(row.state) && { assignee: nobody }), ...wordsOf(row) }, tests),
    )
    .map(({ number, position }) => ({ number, position }));
};

/** Stops at the page on which it has found the `want` newest. Reads only the columns that the query tests. */
const archivedIn = async (
  { archive, archiveIndex }: StoreContext['rows'],
  { tenant, tests, opened, custom }: Query,
  { from, to }: Window,
  want: number,
): Promise<number[]> => {
  const matching =
    Object.keys(custom).length === 0
      ? undefined
      : new Set(await archive.distinct('number', { tenant, ...custom, number: { $gte: from, $lt: to } }));
  const isTested = { $in: ['$$this.name', ['state', ...tests.map(({ of }) => of)]] };
  const pages = archiveIndex
    .find(
      { tenant, page: { $gte: indexPageOf(from), $lte: indexPageOf(to - 1) } },
      { sort: { page: -1 }, batchSize: 16 },
    )
    .project<ArchiveIndexRow>({
      page: 1,
      openedAt: 1,
      columns: { $filter: { input: '$columns', cond: isTested } },
    });
  const found: number[] = [];
  for await (const page of pages) {
    const numbers = placesOf(page, tests, opened).map((place) => page.page * pageSize + place);
    found.push(
      ...numbers.filter((number) => from <= number && number < to && (matching?.has(number) ?? true)),
    );
    if (found.length >= want) break;
  }
  return found;
};

/** Searches the newest numbers first, widening the range by this factor each time. */
const growth = 8;

const search = async (
  rows: StoreContext['rows'],
  query: Query,
  { below, want, openOnly }: { below: number | undefined; want: number; openOnly: boolean },
): Promise<Found[]> => {
  const found: Found[] = [];
  let to = below ?? Number.MAX_SAFE_INTEGER;
  let from = indexPageOf(below === undefined ? await counterOf(rows, query.tenant) : below - 1) * pageSize;
  for (let width = pageSize; ; width *= growth) {
    const window = { from, to };
    // Open tickets first, so that one archived between the two queries is not missed.
    const open = await openIn(rows, query, window);
    const old = openOnly ? [] : await archivedIn(rows, query, window, want - found.length);
    const seen = new Set(open.map(({ number }) => number));
    const rest = old.filter((number) => !seen.has(number)).map((number) => ({ number }));
    found.push(...[...open, ...rest].sort((a, b) => b.number - a.number));
    if (found.length >= want || from <= firstNumber) return found.slice(0, want);
    to = from;
    from = Math.max(0, from - width);
  }
};

/** Size of the record cache, keyed by id and change position. A refreshed board reads only changed tickets. */
const cacheSize = 2_000;

const recordReader = ({ tickets, archive }: StoreContext['rows']) => {
  const openAt = cachedByVersion<TicketRecord>(cacheSize, async (ids) => {
    const rows = await tickets.find({ _id: { $in: ids } }).toArray();
    return rows.map(({ _id, position, record }) => ({ id: _id, version: position, value: record }));
  });
  return async (tenant: string, found: Found[]): Promise<TicketRecord[]> => {
    const idOf = (number: number): string => ticketKey(tenant, ticketNo(number));
    const versions = found.flatMap(({ number, position }) =>
      position === undefined ? [] : [{ id: idOf(number), version: position }],
    );
    const open = await openAt(versions);
    const records = new Map(open.map((record) => [record.number, record]));
    // Includes tickets archived since the search.
    const rest = found.flatMap(({ number }) => (records.has(number) ? [] : [idOf(number)]));
    const old = rest.length === 0 ? [] : await archive.find({ _id: { $in: rest } }).toArray();
    for (const { number, record } of old) records.set(number, record);
    return found.flatMap(({ number }) => records.get(number) ?? []);
  };
};

/** Newest first. */
export const listTickets = ({ rows }: StoreContext) => {
  const recordsOf = recordReader(rows);
  return async (scope: Scope, filter: TicketFilter) => {
    const below = numberCursor(filter.cursor);
    const query = queryOf(scope, filter);
    if (!query) return { items: [] };
    const openOnly = filter.openOnly === true || (filter.state !== undefined && !filter.state.some(isEnded));
    const found = await search(rows, query, { below, want: filter.limit + 1, openOnly });
    const { items, ...more } = pageOf(
      found,
      filter.limit,
      (one) => one,
      ({ number }) => number,
    );
    return { ...more, items: await recordsOf(query.tenant, items) };
  };
};
