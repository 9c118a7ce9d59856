import { fieldPattern } from '@perennial/domain/desk/request-type/match';
import { type PlaceField, unknownPlace } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded, nobody, openStates } from '@perennial/domain/desk/ticket/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import type { mongo } from 'mongoose';
import type { StoreContext } from '../../core/context.ts';
import { numberCursor, pageOf } from '../../core/cursor.ts';
import { cachedByVersion } from '../../core/lru-cache.ts';
import { reach } from '../../core/reach.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { among, equal, type Opened, placesOf, type Test } from '../../platform/archive-index/find.ts';
import { type ArchiveIndexRow, pageOf as indexPageOf, pageSize } from '../../platform/archive-index/row.ts';
import { ticketNo } from './number.ts';
import type { TicketFilter } from './port.ts';
import { ofSiteContact, staffOnlyTickets } from './readers.ts';
import type { TicketRow } from './row.ts';

type Query = {
  tenant: string;
  /** For ticket rows, open or archived. */
  filter: mongo.Filter<TicketRow>;
  /** The same for the archive index. Absent if personal data is tested, of which the index has none. */
  tests: Test[] | undefined;
  opened: Opened | undefined;
  /** The numbers that `filter` leaves out, although they pass `tests`. */
  hidden: ReadonlySet<string>;
};

const placeFilter = (field: PlaceField, wanted: string | undefined): mongo.Filter<TicketRow> => {
  if (wanted === undefined) return {};
  const source = `record.sources.${field}`;
  return wanted === unknownPlace
    ? { [source]: 'unknown' }
    : { [field]: wanted, [source]: { $ne: 'unknown' } };
};

const filterOf = (f: TicketFilter, opened: Opened | undefined): mongo.Filter<TicketRow> => {
  const { customer, site, module, assignee, majorIncident, tag, sla, requestType } = f;
  const equalTo = {
    customer,
    assignee,
    majorIncident,
    sla,
    tags: tag,
    'record.requestType.no': requestType,
  };
  const field = f.field && { key: f.field.key, text: fieldPattern(f.field.text) };
  return {
    ...Object.fromEntries(Object.entries(equalTo).filter(([, value]) => value !== undefined)),
    ...placeFilter('site', site),
    ...placeFilter('module', module),
    ...(assignee === nobody && { assignee: { $exists: false }, $and: [{ state: { $in: openStates } }] }),
    ...(f.requester && { 'record.requester.email': new RegExp(`^${escapeRegExp(f.requester)}$`, 'i') }),
    ...(f.state && { state: { $in: f.state } }),
    ...(f.level && { level: { $in: f.level } }),
    ...(opened && { openedAt: { $gte: opened.from, $lt: opened.to } }),
    ...(field && { 'record.fields.text': field.text, 'record.fields': { $elemMatch: field } }),
  };
};

const containing = (of: Test['of'], separator: string, wanted: string | undefined): Test[] =>
  wanted === undefined ? [] : [{ of, holds: (word) => word.split(separator).includes(wanted) }];

const testsOf = (f: TicketFilter): Test[] => [
  ...(['customer', 'site', 'module', 'assignee', 'majorIncident'] as const).flatMap((name) =>
    equal(name, f[name]),
  ),
  ...among('state', f.state),
  ...among('level', f.level),
  ...containing('tags', ',', f.tag),
  ...containing('sla', ' ', f.sla),
];

/** A list that is limited to a customer or a site leaves out the staff-only tickets, also for staff. */
const queryOf = async (
  rows: StoreContext['rows'],
  scope: Scope,
  given: TicketFilter,
): Promise<Query | undefined> => {
  const own = reach(scope, 'ticket.read');
  if (!own) return undefined;
  // Customers do not see these, and must not learn them by filtering.
  if (own.customer !== undefined && (given.tag ?? given.majorIncident) !== undefined) return undefined;
  const { tenant, customer = given.customer } = own;
  if ((given.customer ?? customer) !== customer) return undefined;
  const wanted = { ...given, customer };
  const hidden =
    (customer ?? given.site) === undefined ? new Set<string>() : await staffOnlyTickets(rows, tenant);
  const readable = {
    ...ofSiteContact(scope),
    ...(hidden.size > 0 && { 'record.no': { $nin: [...hidden] } }),
  };
  return {
    tenant,
    opened: scope.period,
    filter: { ...filterOf(wanted, scope.period), ...readable, tenant },
    hidden,
    tests:
      given.requestType || given.requester || given.field || scope.siteContact ? undefined : testsOf(wanted),
  };
};

/** The `want` highest numbers in [from, to). */
type Window = { from: number; to: number; want: number };

type Found = { number: number /** Of its last change; none once it is archived. */; position?: number };

const newestIn = (
  collection: mongo.Collection<TicketRow>,
  { filter }: Query,
  { from, to, want }: Window,
): Promise<Found[]> =>
  collection
    .find(
      { ...filter, number: { $gte: from, $lt: to } },
      { sort: { number: -1 }, limit: want, batchSize: want + 1 },
    )
    .project<Found>({ _id: 0, number: 1, position: 1 })
    .toArray();

/** Most pages of the list lie within two rows of the index. Further reads stay small, because the rows are large. */
const rowsPerRead = 8;

/** Reads only the index rows that have the wanted words, and only the columns that the query tests. */
const archivedIn = async (rows: StoreContext['rows'], query: Query, window: Window): Promise<number[]> => {
  const { archive, archiveIndex } = rows;
  const { tenant, tests, opened, hidden } = query;
  if (!tests) return (await newestIn(archive, query, window)).map(({ number }) => number);
  const { from, to, want } = window;
  const isTested = { $in: ['$$this.name', ['state', ...tests.map(({ of }) => of)]] };
  const hasWords = tests.flatMap(({ of, words }) =>
    words ? [{ columns: { $elemMatch: { name: of, words: { $in: words } } } }] : [],
  );
  const found: number[] = [];
  for (let limit = 2, last = indexPageOf(to - 1); ; limit = rowsPerRead) {
    const pages = await archiveIndex
      .find(
        { $and: [{ tenant, page: { $gte: indexPageOf(from), $lte: last } }, ...hasWords] },
        { sort: { page: -1 }, limit },
      )
      .project<ArchiveIndexRow>({
        page: 1,
        openedAt: 1,
        columns: { $filter: { input: '$columns', cond: isTested } },
      })
      .toArray();
    for (const page of pages) {
      const numbers = placesOf(page, tests, opened).map((place) => page.page * pageSize + place);
      found.push(
        ...numbers.filter((number) => from <= number && number < to && !hidden.has(ticketNo(number))),
      );
      if (found.length >= want) return found;
      last = page.page - 1;
    }
    if (pages.length < limit) return found;
  }
};

const search = async (
  rows: StoreContext['rows'],
  query: Query,
  {
    below = Number.MAX_SAFE_INTEGER,
    want,
    openOnly,
  }: { below: number | undefined; want: number; openOnly: boolean },
): Promise<Found[]> => {
  // Open tickets first, so that one archived between the two queries is not missed.
  const open = await newestIn(rows.tickets, query, { from: 0, to: below, want });
  if (openOnly) return open;
  const old = await archivedIn(rows, query, { from: open[want - 1]?.number ?? 0, to: below, want });
  const seen = new Set(open.map(({ number }) => number));
  const rest = old.filter((number) => !seen.has(number)).map((number) => ({ number }));
  return [...open, ...rest].sort((a, b) => b.number - a.number).slice(0, want);
};

/** Size of the record cache, keyed by id and change position. A refreshed board reads only changed tickets. */
const cacheSize = 2_000;

const recordReader = ({ tickets, archive }: StoreContext['rows']) => {
  const openAt = cachedByVersion<TicketRecord>(cacheSize, async (ids) => {
    const rows = await tickets.find({ _id: { $in: ids } }).toArray();
    return rows.map(({ _id, position, record }) => ({ id: _id, version: position, value: record }));
  });
  return async (tenant: string, found: Found[]): Promise<TicketRecord[]> => {
    const idOf = (number: number): string => tenantKey(tenant, ticketNo(number));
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
    const query = await queryOf(rows, scope, filter);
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
