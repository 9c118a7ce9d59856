/** The definition of a target that mirrors tables of a PostgreSQL source. */
import type { Encoding } from '@perennial/domain/delivery/migration/plan/rules';
import { sqlName, sqlText } from '@perennial/domain/delivery/migration/target/names';
import type {
  ColumnDefinition,
  Note,
  SchemaDefinition,
  Selection,
  TableDefinition,
} from '@perennial/domain/delivery/migration/target/rules';
import { redirected, statementsOf } from '@perennial/domain/delivery/migration/target/statements';
import type pg from 'pg';
import { copyOut } from '../postgres/copy-text/copy-out.ts';
import { decodeCopy } from '../postgres/copy-text/decode.ts';
import { literal, qualified } from '../postgres/identifier.ts';
import { names } from '../postgres/names.ts';
import { textRows } from '../postgres/session.ts';
import * as catalog from './postgres-catalog.ts';

type Row = (string | undefined)[];

/** Reads through COPY, because comments and defaults of a SQL_ASCII database are in the plan's encoding. */
const readerOf = async (client: pg.Client, encoding: Encoding | undefined) => {
  const [about] = await textRows(
    client,
    "SELECT current_setting('server_encoding'), current_setting('server_version_num')",
  );
  const isRaw = about?.[0] === 'SQL_ASCII';
  if (isRaw) await client.query("SET client_encoding = 'SQL_ASCII'");
  const read = async (sql: string): Promise<Row[]> => {
    const rows: Row[] = [];
    const lines = copyOut(client, sql, new AbortController().signal);
    for await (const batch of decodeCopy(lines, (isRaw && encoding) || 'utf-8'))
      batch.each((row) =>
        rows.push(
          row.map((field) =>
            typeof field === 'object' ? field?.bytes && new TextDecoder().decode(field.bytes) : field,
          ),
        ),
      );
    return rows;
  };
  return { read, version: Number(about?.[1]) };
};

const columnOf = (row: Row): ColumnDefinition => {
  const [, name = '', type = '', notNull, expression, generated, identity, options, collation, comment] = row;
  const when = identity === 'a' ? 'ALWAYS' : 'BY DEFAULT';
  return {
    source: name,
    name,
    type,
    notNull: notNull === 't',
    collation,
    comment,
    ...(generated === 't' ? { generated: expression } : { default: expression }),
    identity: identity && `GENERATED ${when} AS IDENTITY${options ? ` (${options.trim()})` : ''}`,
  };
};

const isRowKey = ({ columns, partitionOf }: TableDefinition, key: readonly string[]): boolean =>
  partitionOf === undefined &&
  key.length > 0 &&
  key.every((name) => columns.some((column) => column.name === name && column.notNull && !column.generated));

type Context = { notes: Note[]; byOid: ReadonlyMap<string, TableDefinition> };

const addConstraint = (
  table: TableDefinition,
  relname: string,
  row: Row,
  { notes, byOid }: Context,
): void => {
  const [, name = '', kind, definition = '', parentOid = '', columns, references, comment] = row;
  const object = `${table.name}.${name}`;
  const named = `CONSTRAINT ${sqlName(name)} ${definition}`;
  const statement = `ALTER TABLE ${table.sql} ADD ${named}`;
  const parent = byOid.get(parentOid);
  if (kind === 'f' && parent === undefined) return void notes.push({ kind: 'omitted', object });
  if (definition.endsWith(' NOT VALID')) {
    notes.push({ kind: 'notValid', object });
    table.atCutover.push(statement);
  } else if (parent !== undefined) {
    const key = { columns: names(columns), table: parent.name, references: names(references) };
    table.foreignKeys.push({ statement, key });
  } else if (kind === 'c') {
    if (table.partitionOf === undefined) table.checks.push(named);
    else table.setup.push(statement);
  } else if (
    kind !== 'x' &&
    !definition.includes(' WITHOUT OVERLAPS)') &&
    table.key === undefined &&
    table.partitionOf === undefined &&
    (kind === 'p' || isRowKey(table, names(columns)))
  ) {
    const key = name === `${relname}_pkey` ? definition : named;
    table.key = key.replace(/ DEFERRABLE( INITIALLY DEFERRED)?$/, '');
    if (table.key !== key) notes.push({ kind: 'notDeferrable', object });
  } else table.indexes.push(statement);
  if (comment)
    table.atCutover.push(`COMMENT ON CONSTRAINT ${sqlName(name)} ON ${table.sql} IS ${sqlText(comment)}`);
};

const addIndex = (table: TableDefinition, [, definition = '', unique, name, comment]: Row): void => {
  const statement = definition.replace(' ON ONLY ', ' ON ').replace(' USING btree (', ' (');
  const isKey = table.key === undefined && isRowKey(table, names(unique));
  (isKey ? table.setup : table.indexes).push(statement);
  if (comment) table.indexes.push(`COMMENT ON INDEX ${name} IS ${sqlText(comment)}`);
};

/** `client` is a session of the source whose search path is `schema`; its settings are changed. */
export const definePostgres = async (
  client: pg.Client,
  { schema, encoding }: { schema: string; encoding?: Encoding | undefined },
  { tables: tableNames, sequences }: Selection,
): Promise<SchemaDefinition> => {
  const { read, version } = await readerOf(client, encoding);
  const arrayOf = (list: readonly string[]) =>
    `ARRAY[${list.map((name) => literal(qualified(schema, name))).join(', ')}]::text[]`;
  const wanted = arrayOf(tableNames);
  await client.query(catalog.extensionPathSql(`${wanted}::regclass[]::oid[]`));
  const relations = await read(catalog.relationsSql(wanted, version));
  const oids = `'{${relations.map(([, oid]) => oid).join(',')}}'::oid[]`;
  const byTable = async (sql: string) => Map.groupBy(await read(sql), ([oid]) => oid);
  const columns = await byTable(catalog.columnsSql(oids, version));
  const constraints = await byTable(catalog.constraintsSql(oids, version));
  const indexes = await byTable(catalog.indexesSql(oids));
  const owned = await byTable(catalog.ownedSequencesSql(oids));
  const notes: Note[] = [];
  const byOid = new Map<string, TableDefinition>();
  for (const [at, oid = '', sql = '', , partitionOf, partitionBy, comment, flattened, policed] of relations) {
    const source = tableNames[Number(at) - 1] ?? '';
    const name = partitionOf === undefined ? source : sql;
    if (flattened === 't') notes.push({ kind: 'flattened', object: name });
    if (policed === 't') notes.push({ kind: 'omitted', object: `${name} (ROW LEVEL SECURITY)` });
    byOid.set(oid, {
      ...(partitionOf === undefined && { source }),
      name,
      sql,
      partitionOf,
      partitionBy,
      comment,
      columns: partitionOf === undefined ? (columns.get(oid) ?? []).map(columnOf) : [],
      setup: (owned.get(oid) ?? []).map(([, statement = '']) => statement),
      checks: [],
      indexes: [],
      foreignKeys: [],
      atCutover: [],
    });
  }
  let root: TableDefinition | undefined;
  for (const [, oid = '', , relname = ''] of relations) {
    const table = byOid.get(oid);
    if (table === undefined) continue;
    for (const row of constraints.get(oid) ?? []) addConstraint(table, relname, row, { notes, byOid });
    for (const row of indexes.get(oid) ?? []) addIndex(table, row);
    // A parent's index names its partitions' indexes itself, and could take the name that one of their own needs.
    if (table.partitionOf === undefined) root = table;
    else {
      root?.indexes.unshift(...table.indexes.splice(0));
      // The load order has to know of them, and it knows only the parent.
      root?.foreignKeys.push(...table.foreignKeys.splice(0));
    }
  }
  const prelude = (
    await read(catalog.preludeSql(`${oids} || ${arrayOf(sequences)}::regclass[]::oid[]`, version))
  )
    .map(([statement = '']) => redirected(statement, (name) => (name === schema ? '' : undefined)))
    // A function body in BEGIN ATOMIC has semicolons outside quotes. Whatever calls it is named in the notes.
    .filter((statement) => statementsOf(statement).length === 1);
  return { prelude, tables: [...byOid.values()], notes };
};
