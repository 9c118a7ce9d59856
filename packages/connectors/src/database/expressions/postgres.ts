/** Evaluates PostgreSQL's expressions over a VALUES list. Source: PostgreSQL documentation, "System Catalogs". */
import { encodingsOf } from '@perennial/domain/delivery/migration/plan/encoding-of';
import type { ColumnEncoding, TextSettings } from '@perennial/domain/delivery/migration/plan/rules';
import pg from 'pg';
import { encodeColumn, fitsEncoding, isAscii, repaired } from '../encoding/codec.ts';
import { postgresEncodings } from '../encoding/recoded.ts';
import { isDataError } from '../is-permanent-error.ts';
import { isUnavailable } from '../is-unavailable.ts';
import { byteLiteral, ident, isOneOf, literal, nameSql } from '../postgres/identifier.ts';
import { oneStatement, textRows } from '../postgres/session.ts';
import { type Definition, EvaluationFailed, type Evaluator, type Value } from './port.ts';

/** `type` is the base type of a domain. `encoding` is set where the server does not know it. */
type Column = {
  number: string;
  name: string;
  type: string;
  isText: boolean;
  collate: string;
  encoding: ColumnEncoding | undefined;
};

const lexeme = /'(?:[^']|'')*'|"(?:[^"]|"")*"|[\w.]+/g;
const unquoted = (token: string): string => token.slice(1, -1).replaceAll("''", "'");

/** Text of an unknown encoding cannot be sent to the client as it is. */
const hexSql = (sql: string, encoding: string): string => `encode(convert_to(${sql}, '${encoding}'), 'hex')`;

const attributes = (schema: string, tables: readonly string[]): string => `
  WITH r AS (
    SELECT c.oid, c.relkind, ${nameSql(schema)} AS name FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE ${isOneOf(schema, tables)} AND c.relkind IN ('r', 'p', 'f')
  ), a AS (
    SELECT r.name, attrelid, attnum, attname, atttypid, attcollation, typdefaultbin, typcategory,
           CASE WHEN atthasdef THEN row_to_json(a)->>'attgenerated' <> '' END AS generated,
           CASE typtype WHEN 'd' THEN format_type(typbasetype, typtypmod) ELSE format_type(atttypid, atttypmod) END AS type
    FROM r JOIN pg_attribute a ON attrelid = r.oid AND attnum > 0 AND NOT attisdropped JOIN pg_type t ON t.oid = atttypid
  )`;

const columnsSql = `
  SELECT name, attnum, attname, type, typcategory = 'S',
         (SELECT format(' COLLATE %s.%I', collnamespace::regnamespace, collname) FROM pg_collation WHERE oid = attcollation AND collname <> 'default')
  FROM a ORDER BY attnum`;

/** `reads` has the numbers of the columns that the expression reads. OFFSET keeps pg_get_expr from running on other tables. */
const definitionsSql = (encoding: string): string => `
  SELECT relation, kind, name, ${hexSql('sql', encoding)}, array_to_string(reads, ' '),
         relation IN (SELECT name FROM r WHERE relkind = 'p') FROM (
    SELECT a.name, CASE WHEN generated THEN 'generated' ELSE 'default' END, attname::text,
           coalesce(pg_get_expr(adbin, adrelid), pg_get_expr(typdefaultbin, 0)),
           ARRAY(SELECT m[1]::int2 FROM regexp_matches(adbin::text, ':varattno ([0-9]+)', 'g') m)
    FROM a LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
    UNION ALL
    SELECT r.name, 'check', conname::text, pg_get_expr(conbin, conrelid), conkey FROM r JOIN pg_constraint k ON conrelid = r.oid AND contype = 'c'
    WHERE row_to_json(k)->>'conenforced' IS DISTINCT FROM 'false'
    UNION ALL
    SELECT a.name, 'check', attname || '.' || conname, pg_get_expr(conbin, conrelid), ARRAY[attnum] FROM a JOIN pg_constraint ON contypid = atttypid AND contype = 'c'
    OFFSET 0
  ) d(relation, kind, name, sql, reads) WHERE sql IS NOT NULL ORDER BY name`;

/** `raw` has one character for each byte. A domain's check calls its column VALUE. */
const executable = (raw: string, [column]: readonly Column[], isRaw: boolean): string => {
  const escaped = raw.replaceAll(lexeme, (token) =>
    isRaw && token.startsWith("'") && !isAscii(token)
      ? byteLiteral(Buffer.from(unquoted(token), 'latin1'))
      : token,
  );
  const sql = Buffer.from(escaped, 'latin1').toString();
  return sql.replaceAll(lexeme, (token) => (token === 'VALUE' && column ? ident(column.name) : token));
};

const literalsOf = (raw: string, encoding: ColumnEncoding): string[] =>
  (raw.match(lexeme) ?? []).flatMap((token) =>
    token.startsWith("'") ? repaired(unquoted(token), encoding) : (token.match(/^\d[\d.]*$/) ?? []),
  );

const inputSql = ({ type, collate, encoding }: Column, value: Value): string => {
  if (value === null) return `NULL::${type}${collate}`;
  return `${encoding ? byteLiteral(encodeColumn(value, encoding)) : literal(value)}::${type}${collate}`;
};

/** A cast to varchar(n) would cut off a result that the column refuses. */
const storedSql = ({ type, isText, encoding }: Column, sql: string): string => {
  const value = `(${sql})::${isText ? 'text' : type}${type === 'money' ? '::numeric' : ''}`;
  // Unlike a cast to text, format() uses the type's output function.
  return encoding
    ? `CASE WHEN ${value} IS NOT NULL THEN ${hexSql(`format('%s', ${value})`, 'SQL_ASCII')} END`
    : value;
};

/** A default may call any function, so it runs read-only and is rolled back. */
const readOnly = async (client: pg.Client, sql: string): Promise<Value[][]> => {
  await client.query(
    "SAVEPOINT evaluate; SET LOCAL transaction_read_only = on; SET LOCAL statement_timeout = '5s'",
  );
  try {
    return await oneStatement(client, sql);
  } catch (error) {
    if (!(error instanceof pg.DatabaseError) || isUnavailable(error)) throw error;
    throw new EvaluationFailed(isDataError(error.code ?? '') ? 'data' : 'expression', error);
  } finally {
    await client.query('ROLLBACK TO evaluate; RELEASE evaluate');
  }
};

/** `client` must be in a transaction for as long as the evaluator is used. */
export const postgresEvaluator = async (
  client: pg.Client,
  schema: string,
  tables: readonly string[],
  settings: TextSettings = {},
): Promise<Evaluator> => {
  const server = (await textRows(client, 'SHOW server_encoding'))[0]?.[0];
  const encodingOf =
    server === 'SQL_ASCII' ? encodingsOf(settings, 'utf-8') : postgresEncodings(server, settings);
  const listed = await textRows(
    client,
    attributes(schema, tables) + definitionsSql(encodingOf ? 'SQL_ASCII' : 'UTF8'),
  );
  const rows = Map.groupBy(
    await textRows(client, attributes(schema, tables) + columnsSql),
    ([table]) => table,
  );
  const columnsOf = (table: string): Column[] =>
    (rows.get(table) ?? []).map(([, number, name, type, isText, collate]) => ({
      number: number ?? '',
      name: name ?? '',
      type: type ?? '',
      isText: isText === 't',
      collate: collate ?? '',
      encoding: encodingOf?.(table, name ?? ''),
    }));
  const all = listed.map(([table, kind, name, hex, reads, isPartitioned]): Definition => {
    const columns = reads
      ? columnsOf(table ?? '').filter(({ number }) => reads.split(' ').includes(number))
      : [];
    const raw = Buffer.from(hex ?? '', 'hex').toString('latin1');
    return {
      kind: kind === 'check' || kind === 'generated' ? kind : 'default',
      table: table ?? '',
      name: name ?? '',
      sql: executable(raw, columns, encodingOf !== undefined),
      columns: columns.map((column) => column.name),
      isOverridable: isPartitioned === 't',
      literals: literalsOf(raw, columns[0]?.encoding ?? 'utf-8'),
    };
  });
  const definitions = Map.groupBy(all, ({ table }) => table);
  return {
    definitions: (table) => definitions.get(table) ?? [],
    holds: (table, name, text) => {
      const column = encodingOf && columnsOf(table).find((one) => one.name === name);
      const maxBytes = column?.isText ? Number(/\d+/.exec(column.type)?.[0]) || undefined : undefined;
      return (
        !text.includes('\0') &&
        (column?.encoding === undefined || fitsEncoding(text, column.encoding, maxBytes))
      );
    },
    evaluate: async ({ kind, table, name, sql, columns }, values) => {
      const own = columnsOf(table);
      const inputs = own.filter((column) => columns.includes(column.name));
      const owner = kind === 'check' ? undefined : own.find((column) => column.name === name);
      const tuples = values.map(
        (row, at) => `(${[at, ...inputs.map((column, i) => inputSql(column, row[i] ?? null))].join(', ')})`,
      );
      const found = await readOnly(
        client,
        `SELECT ${owner ? storedSql(owner, sql) : `((${sql}) IS NOT FALSE)::text`}
         FROM (VALUES ${tuples.join(', ')}) t(${['perennial_row', ...columns].map(ident).join(', ')}) ORDER BY perennial_row`,
      );
      return found.map(([value = null]) =>
        value !== null && owner?.encoding
          ? repaired(Buffer.from(value, 'hex').toString('latin1'), owner.encoding)
          : value,
      );
    },
  };
};
