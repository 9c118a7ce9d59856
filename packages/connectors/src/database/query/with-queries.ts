/** Adds a plan's `queries` to a source, as views that are copied in one chunk. */

import type { Source, SourceQuery } from '@perennial/domain/delivery/migration/plan/rules';
import type { TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { splitTableName } from '@perennial/domain/delivery/migration/schema-info/table-name';
import { english, msg } from '@perennial/messages/message';
import { mentionsIn } from '../cutover/user-triggers.ts';
import { isUnavailable } from '../is-unavailable.ts';
import type { AsClient } from '../mysql/as-client.ts';
import type { SourcePort } from '../ports.ts';
import { setupFault } from '../source-error.ts';
import { aggregateQuery } from './aggregate.ts';
import { mysqlQuery } from './mysql.ts';
import type { QueryResult } from './port.ts';
import { postgresQuery } from './postgres.ts';
import { queryTextSettings } from './text-settings.ts';

const { signal } = new AbortController();

/** A rejected query is reported, not thrown: the run must still be able to unfreeze and abort. */
const describeQuery = async (name: string, open: () => QueryResult): Promise<TableInfo> => {
  const table: TableInfo = {
    name,
    view: true,
    query: {},
    columns: [],
    primaryKey: [],
    uniques: [],
    foreignKeys: [],
    rows: -1,
  };
  try {
    const columns = await open().columns();
    const repeated = columns.find(
      (column, i) => columns.findIndex((other) => other.name === column.name) < i,
    );
    return repeated
      ? { ...table, query: { fault: english('mapping.repeatedColumn', { column: repeated.name }) } }
      : { ...table, columns };
  } catch (error) {
    if (isUnavailable(error) || !(error instanceof Error)) throw error;
    return { ...table, query: { fault: error.message } };
  }
};

export const withQueries = (
  port: SourcePort & { stagedQuery?: (name: string, sql: string) => QueryResult },
  source: Source,
  connectionString: string,
  queries: readonly SourceQuery[],
  asClient?: AsClient,
): SourcePort => {
  if (queries.length === 0) return port;
  const byName = new Map(queries.map((query) => [query.name, query]));

  const resultOf = (query: SourceQuery): QueryResult => {
    if ('from' in query) return aggregateQuery(port, query);
    const sql = query.sql.replace(/;$/, '');
    if (port.stagedQuery) return port.stagedQuery(query.name, sql);
    if (source.kind === 'postgres')
      return postgresQuery(
        { ...source, ...queryTextSettings(source, query) },
        connectionString,
        sql,
        query.name,
      );
    if (source.kind === 'mysql')
      return mysqlQuery(
        { ...source, ...queryTextSettings(source, query) },
        connectionString,
        sql,
        query.name,
        asClient,
      );
    throw setupFault(msg('staging.noSql'));
  };

  /** Replaces each query by the tables that it names, which need the same privileges and the same freeze. */
  const underlying = async (names: readonly string[]): Promise<string[]> => {
    const used = names.flatMap((name) => byName.get(name) ?? []);
    if (used.length === 0) return [...names];
    const mentions = mentionsIn(used.map((query) => ('sql' in query ? query.sql : query.from)).join('\n'));
    const named = (await port.introspect(undefined, ['sizes', 'objects'])).tables
      .map(({ name }) => name)
      .filter((name) => {
        const { schema, table } = splitTableName('', name);
        return mentions(table) && (schema === '' || mentions(schema));
      });
    return [...new Set([...names.filter((name) => !byName.has(name)), ...named])];
  };

  const { inspect, freezing, countTables } = port;
  return {
    ...port,
    introspect: async (only, skip) => {
      const info = await port.introspect(only, skip);
      const tables: TableInfo[] = [];
      for (const query of queries)
        if (only?.includes(query.name) ?? true)
          tables.push(await describeQuery(query.name, () => resultOf(query)));
      return { ...info, tables: [...tables, ...info.tables] };
    },
    upperBound: async (spec) => (byName.has(spec.table) ? [] : port.upperBound(spec)),
    cut: async (spec, after, upTo, rows) =>
      byName.has(spec.table) ? undefined : port.cut(spec, after, upTo, rows),
    read: (spec, range, cancelled) => {
      const query = byName.get(spec.table);
      return query ? resultOf(query).read(spec.columns, cancelled) : port.read(spec, range, cancelled);
    },
    count: async (spec) => {
      const query = byName.get(spec.table);
      if (query === undefined) return port.count(spec);
      let rows = 0n;
      for await (const { length } of resultOf(query).read([], signal)) rows += BigInt(length);
      return rows;
    },
    countTables: countTables && ((tables) => countTables(tables.filter((table) => !byName.has(table)))),
    inspect: inspect && (async (tables) => inspect(await underlying(tables))),
    freezing: freezing && {
      ...freezing,
      freeze: async (statements, tables = [], limitMs) =>
        freezing.freeze(statements, await underlying(tables), limitMs),
    },
  };
};
