/** Scratch schemas beside the real ones, in which a load is rehearsed: the same tables and constraints, and the rows that the plan keeps. */

import {
  createdSchema,
  createdTables,
  redirected,
  statementsOf,
} from '@perennial/domain/delivery/migration/target/statements';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import type pg from 'pg';
import { forgetLoad } from '../cutover/discard-load.ts';
import { inTransaction } from '../ledger/transaction.ts';
import {
  ident,
  identList,
  isOneOf,
  literal,
  nameSql,
  placeOf,
  placeSql,
  qualified,
} from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { rowsOf, type TableLoad } from '../reload/loads.ts';
import { createDdlLedger } from '../target/ledger.ts';
import { inBatches, runScript } from '../target/run-ddl.ts';

export class NotOurs extends CodedError {
  constructor(schema: string) {
    super(msg('source.foreignSchema', { schema }));
    this.name = 'NotOurs';
  }
}

/** The comment of a scratch schema. No schema without it is ever dropped. */
const markOf = (run: string): string => `perennial rehearsal ${run}`;

const markedBy = async (client: pg.Client, schema: string): Promise<string | null | undefined> => {
  const [row] = await textRows(
    client,
    "SELECT obj_description(oid, 'pg_namespace') FROM pg_namespace WHERE nspname = $1",
    [schema],
  );
  return row?.[0];
};

const isOurs = (mark: string | null, run: string): boolean =>
  mark === markOf(run) || mark?.startsWith(`${markOf(run)} `) === true;

/** `from` and `to` are the default schema and its scratch copy; `beforeLoad` is that script of the plan's `createTarget`. */
export type Scratch = {
  from: string;
  to: string;
  tables: readonly string[];
  beforeLoad?: string | undefined;
};

/** The scratch schema of each schema that the run writes to. */
const schemasOf = ({ from, to, tables, beforeLoad }: Scratch): Map<string, string> => {
  const names = [
    ...[...tables, ...createdTables(beforeLoad, from)].map((table) => placeOf(from, table).schema),
    ...statementsOf(beforeLoad).flatMap((statement) => createdSchema(statement) ?? []),
  ];
  const others = names.map((name): [string, string] => [name, name + to.slice(from.length)]);
  return new Map([...others, [from, to]]);
};

/** Rewrites a statement of `createTarget` for the scratch schemas. */
export const toScratch = (scratch: Scratch): ((statement: string) => string) => {
  const schemas = schemasOf(scratch);
  return (statement) => redirected(statement, (name) => schemas.get(name));
};

/** A parent that the plan does not write already has its rows, in the real schema. */
const foreignKeysOf = async (client: pg.Client, { from, to, tables }: Scratch): Promise<string[]> => {
  const written = new Set(tables);
  const rows = await textRows(
    client,
    `SELECT ${nameSql(from)}, con.conname, pg_get_constraintdef(con.oid), con.confrelid::regclass,
            ${nameSql(from, 'fn.nspname', 'f.relname')}, fn.nspname, f.relname
     FROM pg_constraint con JOIN pg_class c ON c.oid = con.conrelid JOIN pg_namespace n ON n.oid = c.relnamespace
     JOIN pg_class f ON f.oid = con.confrelid JOIN pg_namespace fn ON fn.oid = f.relnamespace
     WHERE ${isOneOf(from, tables)} AND coalesce(to_jsonb(con)->>'conparentid', '0') = '0'`,
  );
  return rows.map((row) => {
    const [table = '', name = '', definition = '', printed, parent = '', schema = '', relation = ''] =
      row.map((value) => value ?? '');
    const references = written.has(parent) ? qualified(to, parent) : placeSql({ schema, table: relation });
    const key = definition.replace(`) REFERENCES ${printed}(`, () => `) REFERENCES ${references}(`);
    return `ALTER TABLE ${qualified(to, table)} ADD CONSTRAINT ${ident(name)} ${key}`;
  });
};

/** An identity column of the copy has a sequence of its own, which must continue after the copied rows. */
const copyRows = async (
  client: pg.Client,
  { from, to, replaced = [] }: CopySchema,
  table: string,
): Promise<string[]> => {
  const [live, copy] = [qualified(from, table), qualified(to, table)];
  const columns = await textRows(
    client,
    `SELECT attname, attidentity <> '' FROM pg_attribute a
     WHERE attrelid = $1::regclass AND attnum > 0 AND NOT attisdropped AND coalesce(to_jsonb(a)->>'attgenerated', '') = ''`,
    [live],
  );
  const list = identList(columns.map(([name]) => name ?? ''));
  const identities = columns.flatMap(([name, isIdentity]) => (name && isIdentity === 't' ? [name] : []));
  return [
    `INSERT INTO ${copy} (${list}) OVERRIDING SYSTEM VALUE SELECT ${list} FROM ${live} t WHERE NOT (${rowsOf(replaced, table)})`,
    ...identities.map(
      (name) => `SELECT setval(seqrelid, max(t.${ident(name)})) FROM pg_sequence, ${copy} t
        WHERE seqrelid = pg_get_serial_sequence(${literal(copy)}, ${literal(name)})::regclass
        AND t.${ident(name)} BETWEEN seqstart AND seqmax GROUP BY seqrelid`,
    ),
  ];
};

/** `plan`: its hash. The rows of `replaced` are not copied. */
export type CopySchema = Scratch & {
  run: string;
  plan: string;
  existingRows?: readonly string[];
  replaced?: readonly TableLoad[];
};

/**
 * Once it has finished for this plan, it changes nothing. Otherwise it starts over, without the rows and the ledger of
 * an earlier attempt or plan. @throws NotOurs where a schema of this name is somebody else's. @throws DdlRefused
 */
export const copySchema = async (client: pg.Client, copy: CopySchema): Promise<void> => {
  const { from, to, tables, run, plan, beforeLoad } = copy;
  const finished = `${markOf(run)} ${plan}`;
  if ((await markedBy(client, to)) === finished) return;
  await dropSchema(client, { schema: to, run });
  await createDdlLedger(client);
  const comment = (schema: string, mark: string) => `COMMENT ON SCHEMA ${ident(schema)} IS ${literal(mark)}`;
  await inTransaction(client, async () => {
    await forgetLoad(client, run);
    for (const schema of schemasOf(copy).values()) {
      if ((await markedBy(client, schema)) !== undefined) throw new NotOurs(schema);
      await client.query(`CREATE SCHEMA ${ident(schema)}; ${comment(schema, markOf(run))}`);
    }
  });
  const created = new Set(createdTables(beforeLoad, from));
  const existing = tables.filter((table) => !created.has(table));
  const rows: string[] = [];
  for (const table of existing)
    if (copy.existingRows?.includes(table)) rows.push(...(await copyRows(client, copy, table)));
  const statements = [
    ...existing.map(
      (table) => `CREATE TABLE ${qualified(to, table)} (LIKE ${qualified(from, table)} INCLUDING ALL)`,
    ),
    ...rows,
    ...(existing.length === 0 ? [] : await foreignKeysOf(client, { from, to, tables: existing })),
  ];
  for (const batch of inBatches(statements)) await client.query(batch.join(';\n'));
  const script = statementsOf(beforeLoad).filter((statement) => createdSchema(statement) === undefined);
  await runScript(client, { run, schema: to, scratch: toScratch(copy) }, script);
  await client.query(comment(to, finished));
};

/** Drops `schema` and the run's other scratch schemas; repeating it changes nothing. The rehearsal's ledger stays. @throws NotOurs */
export const dropSchema = async (
  client: pg.Client,
  { schema, run }: { schema: string; run: string },
): Promise<void> => {
  const mark = await markedBy(client, schema);
  if (mark === undefined) return;
  if (!isOurs(mark, run)) throw new NotOurs(schema);
  // The mark of a finished copy goes first, so that a half-dropped one is never taken for whole.
  await client.query(`COMMENT ON SCHEMA ${ident(schema)} IS ${literal(markOf(run))}`);
  const ours = "SELECT oid FROM pg_namespace WHERE obj_description(oid, 'pg_namespace') = $1";
  const relations = await textRows(
    client,
    `SELECT format('DROP %s IF EXISTS %s CASCADE', CASE relkind WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END, oid::regclass) FROM pg_class c
     WHERE relkind IN ('r', 'p', 'S') AND relnamespace IN (${ours})
       AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = c.tableoid AND objid = c.oid AND deptype = 'e')
     ORDER BY relkind = 'S', oid DESC`,
    [markOf(run)],
  );
  for (const batch of inBatches(relations.flat())) await client.query(batch.join(';\n'));
  const schemas = await textRows(client, `SELECT oid::regnamespace FROM (${ours}) n`, [markOf(run)]);
  await client.query(`DROP SCHEMA ${schemas.join(', ')} CASCADE`);
};
