/** Row counts and checksums of every table. The server computes the hashes, so no row leaves it. */
import { hash } from 'node:crypto';
import type { DataNames } from '@perennial/domain/delivery/site-data/rules';
import { isNamed, namesIn } from '@perennial/domain/delivery/upgrade/data/names';
import type {
  TableChecksum,
  TableChecksums,
  TablesRequest,
} from '@perennial/domain/delivery/upgrade/data/schema';
import { reasonOf } from '../../errors.ts';
import { isPermissionDenied } from '../../probe/sql.ts';
import type { RunScript } from '../ports.ts';
import { type Catalogue, type Column, pageBytes, type Query, replica, type Table } from './catalogue.ts';
import { mysqlCatalogue } from './mysql.ts';
import { postgresCatalogue } from './postgres.ts';
import { fileOf, openRowListing, type RowListing } from './row-listing.ts';
import { type Database, withQuery } from './session.ts';
import { groups, listedSums, wholeSums } from './sums.ts';

type Reading = {
  query: Query;
  catalogue: Catalogue;
  request: TablesRequest;
  listing: RowListing | undefined;
};

/** Returns a function that decides how each table is listed. No table takes more than a quarter of the budget. */
const listingChooser = ({ query, catalogue, request, listing }: Reading) => {
  const { byRow, byGroup = [], budget = 0 } = request.listing ?? {};
  const always = namesIn({ tables: byRow }, catalogue.database);
  let left = budget;
  return async ({ name, source, columns }: Table): Promise<TableChecksum['listed']> => {
    if (!listing) return undefined;
    if (byGroup.includes(name)) return 'groups';
    if (byRow?.includes(name) || isNamed(always, name)) return 'rows';
    const width = columns.length + 1;
    const maxRows = Math.max(groups, Math.floor(Math.min(left, budget / 4) / width));
    const rows = Number(
      (await query(`SELECT COUNT(*) FROM (SELECT 1 FROM ${source} LIMIT ${maxRows + 1}) t`))[0]?.[0],
    );
    if (rows > maxRows) return 'groups';
    if (rows > groups) left -= rows * width;
    return 'rows';
  };
};

const keyColumnsOf = ({ columns }: Table, earlierKey: readonly string[] | undefined): Column[] => {
  const earlier = columns.filter((column) => earlierKey?.includes(column.name));
  if (earlier.length === earlierKey?.length) return earlier;
  const primary = columns.filter(({ isKey }) => isKey);
  return primary.length > 0 ? primary : columns;
};

const checksumOf = async (
  { query, catalogue, request, listing }: Reading,
  table: Table,
  key: Column[],
  listed: TableChecksum['listed'],
): Promise<TableChecksum> => {
  const { name, columns } = table;
  const rounded = columns.flatMap((column) => (column.rounded ? { ...column, value: column.rounded } : []));
  const all = [...columns, ...rounded];
  const hashes = catalogue.hashes({ ...table, columns: all }, key, request.position);
  listing?.begin(fileOf(request.database, name));
  const { rows, written, cells } =
    request.method === 2
      ? await listedSums(query, hashes, listed, (line) => listing?.add(line))
      : await wholeSums(query, hashes);
  const checksums = all.map((column, i): [string, string] => [
    column.name,
    cells[i] ? hash('sha256', cells[i], 'base64url').slice(0, 12) : '',
  ]);
  return {
    name,
    rows,
    key: key.map((column) => column.name),
    columns: checksums.slice(0, columns.length),
    ...(rounded.length > 0 && { rounded: checksums.slice(columns.length) }),
    ...(hashes.written && { written }),
    ...(listed && { listed }),
  };
};

const readPage = async (reading: Reading, volatile: DataNames): Promise<TableChecksums> => {
  const { catalogue, request } = reading;
  const { after = '', method, withVolatile } = request;
  const keys = new Map(request.keys);
  const page: TableChecksums = {
    method,
    tables: [],
    unreadable: [...catalogue.unreadable],
    position: catalogue.position,
  };
  const tables = catalogue.tables.filter(
    ({ name }) => name > after && (withVolatile || !isNamed(volatile, name)),
  );
  if (page.unreadable.includes(replica)) return page;
  const listedBy = listingChooser(reading);
  let bytes = 0;
  for (const { name, source, columns } of tables.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const isVolatile = isNamed(volatile, name);
    const table = {
      name,
      source: request.withoutRows ? `${source} WHERE false` : source,
      columns: columns.filter((column) => !isNamed(volatile, name, column.name)),
    };
    try {
      const listed = await listedBy(table);
      // A large log may be volatile in order to shorten the window, so only its primary key is read.
      if (isVolatile && listed !== 'rows') table.columns = table.columns.filter(({ isKey }) => isKey);
      const checksum = await checksumOf(reading, table, keyColumnsOf(table, keys.get(name)), listed);
      page.tables.push({ ...checksum, ...(isVolatile && { isVolatile }) });
      bytes += Buffer.byteLength(JSON.stringify(checksum));
    } catch (error) {
      if (!isPermissionDenied(error)) throw error;
      if (!isVolatile) page.unreadable.push({ name, reason: reasonOf(error) });
    }
    if (bytes > pageBytes) return { ...page, next: name };
  }
  return page;
};

/** `run` saves the listing of rows, if the request asks for one. The checksums are valid without it. */
export const readTables = async (
  database: Database,
  volatile: DataNames | undefined,
  request: TablesRequest,
  signal: AbortSignal,
  run: RunScript,
): Promise<TableChecksums> => {
  const { database: name, method = 1, timeoutMs, listing: wanted } = request;
  let listingError: string | undefined;
  const noteError = (error: unknown): undefined => {
    signal.throwIfAborted();
    listingError = reasonOf(error);
  };
  const listing = wanted && method === 2 ? await openRowListing().catch(noteError) : undefined;
  try {
    const page = await withQuery(database, { name, timeoutMs, signal }, async (query, engine) => {
      const catalogue = await (engine === 'mysql' ? mysqlCatalogue : postgresCatalogue)(query, method);
      return readPage({ query, catalogue, request, listing }, namesIn(volatile, catalogue.database));
    });
    if (wanted) await listing?.save(run, wanted.saveAs, timeoutMs).catch(noteError);
    return { ...page, listingError };
  } finally {
    await listing?.close();
  }
};
