/** A file source with filters and SQL, which run on copies of its tables in the staging database. */
import type { ColumnInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import { messageOf, msg } from '@perennial/messages/message';
import type { ReadSpec, RowBatch, RowFault, SourcePort } from '../ports.ts';
import { placeSql } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import type { QueryResult } from '../query/port.ts';
import { postgresQuery } from '../query/postgres.ts';
import { queryPostgres } from '../verify/verify-invariant.ts';
import type { StagingArea } from './area.ts';
import { countFiltered, readFiltered } from './filter.ts';
import type { Files } from './stage-table.ts';
import { stagedFiles } from './staged-files.ts';

const malformedSql =
  "SELECT name, encode(raw, 'hex'), fault FROM source_state.malformed WHERE name = ANY ($1) ORDER BY name, position";

/** The rows that a query could not be given are added to its result as faulty ones, so they are quarantined. */
const malformedBatch = (rows: readonly (string | null)[][], columns: readonly string[]): RowBatch => {
  const row = () => columns.map(() => null);
  return {
    length: rows.length,
    each: (take) => {
      for (const i of rows.keys()) take(row(), i);
    },
    row,
    raw: (i) => Buffer.from(rows[i]?.[1] ?? '', 'hex'),
    fault: (i) => {
      const [name, , json] = rows[i] ?? [];
      const fault: RowFault = JSON.parse(String(json));
      return { rule: fault.rule, ...msg('list.labelled', { name: String(name), cause: messageOf(fault) }) };
    },
  };
};

/** Types of files are only inferred, and may differ in the next export. As text, each value is checked against the target. */
const asText = ({ name }: ColumnInfo): ColumnInfo => ({
  name,
  type: 'text',
  kind: 'text',
  nullable: true,
  hasDefault: false,
  generated: false,
});

const unfiltered = (spec: ReadSpec): ReadSpec => ({ ...spec, where: undefined });

export const stagedSource = (
  files: Files,
  area: StagingArea,
): SourcePort & { stagedQuery: (name: string, sql: string) => QueryResult } => {
  const { port, source } = files;
  const staged = stagedFiles(files, area);
  const database = {
    kind: 'postgres',
    connection: source.connection,
    schema: 'source',
    timeZone: source.timeZone,
  } as const;
  return {
    ...port,
    upperBound: (spec) => port.upperBound(unfiltered(spec)),
    cut: (spec, after, upTo, rows) => port.cut(unfiltered(spec), after, upTo, rows),
    read: (spec, range, signal) =>
      spec.where === undefined
        ? port.read(spec, range, signal)
        : readFiltered(port, staged, spec, range, signal),
    count: (spec) => (spec.where === undefined ? port.count(spec) : countFiltered(staged, spec)),
    ask: (text, limit, timeoutMs) =>
      staged.run({ sql: text }, ({ client, sql }) => queryPostgres(client, timeoutMs)(sql, limit)),
    relation: (table) => placeSql({ schema: 'source', table }),
    stagedQuery: (name, text) => ({
      columns: async () => {
        const columns = await staged.run({ sql: text }, ({ url, sql }) =>
          postgresQuery(database, url, sql, name).columns(),
        );
        return source.kind === 'files' ? columns.map(asText) : columns;
      },
      read: async function* (columns, signal) {
        const { query, malformed } = await staged.run(
          { sql: text },
          async ({ client, url, sql, tables }) => ({
            query: postgresQuery(database, url, sql, name),
            malformed: tables.length > 0 ? await textRows(client, malformedSql, [tables]) : [],
          }),
        );
        yield* query.read(columns, signal);
        if (malformed.length > 0) yield malformedBatch(malformed, columns);
      },
    }),
  };
};
