/** A schema beside the real one, in which a load is rehearsed: the same tables and constraints, and no row. */
import type pg from 'pg';
import { forgetLoad } from '../cutover/discard-load.ts';
import { createLedger } from '../ledger/tables.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { ident, identList, literal, qualified } from '../postgres/identifier.ts';
import { introspect } from '../postgres/introspect.ts';
import { textRows } from '../postgres/session.ts';

export class NotOurs extends Error {
  constructor(schema: string) {
    super(`the schema ${schema} is there and was not made for this rehearsal; rename or drop it`);
    this.name = 'NotOurs';
  }
}

/** Stands as the schema's comment: nothing is ever dropped that does not say whose it is. */
const markOf = (run: string): string => `perennial rehearsal ${run}`;

const markedBy = async (client: pg.Client, schema: string): Promise<string | null | undefined> => {
  const [row] = await textRows(
    client,
    "SELECT obj_description(oid, 'pg_namespace') FROM pg_namespace WHERE nspname = $1",
    [schema],
  );
  return row?.[0];
};

/** Foreign keys into other schemas, which hold for the copy as they are. */
const outwardKeys = (client: pg.Client, schema: string, tables: readonly string[]) =>
  textRows(
    client,
    `SELECT c.relname, pg_get_constraintdef(con.oid) FROM pg_constraint con
     JOIN pg_class c ON c.oid = con.conrelid JOIN pg_class f ON f.oid = con.confrelid JOIN pg_namespace n ON n.oid = c.relnamespace
     WHERE n.nspname = $1 AND c.relname = ANY ($2) AND con.contype = 'f' AND f.relnamespace <> c.relnamespace`,
    [schema, [...tables]],
  );

/** `plan`: its hash. */
export type CopySchema = { from: string; to: string; tables: readonly string[]; run: string; plan: string };

const isOurs = (mark: string | null, run: string): boolean =>
  mark === markOf(run) || mark?.startsWith(`${markOf(run)} `) === true;

/**
 * One transaction; done before by the same plan, it changes nothing. What an earlier plan of the run has rehearsed, rows and
 * ledger, makes way. @throws NotOurs where a schema of this name is somebody else's.
 */
export const copySchema = async (
  client: pg.Client,
  { from, to, tables, run, plan }: CopySchema,
): Promise<void> => {
  const own = `${markOf(run)} ${plan}`;
  const mark = await markedBy(client, to);
  if (mark === own) return;
  if (mark !== undefined && !isOurs(mark, run)) throw new NotOurs(to);
  await createLedger(client);
  const info = await introspect(client, from);
  await inTransaction(client, async () => {
    await client.query(`DROP SCHEMA IF EXISTS ${ident(to)} CASCADE`);
    await forgetLoad(client, run);
    await client.query(`CREATE SCHEMA ${ident(to)}`);
    await client.query(`COMMENT ON SCHEMA ${ident(to)} IS ${literal(own)}`);
    for (const table of tables)
      await client.query(
        `CREATE TABLE ${qualified(to, table)} (LIKE ${qualified(from, table)} INCLUDING ALL)`,
      );
    for (const table of info.tables.filter((one) => tables.includes(one.name)))
      for (const key of table.foreignKeys) {
        // What the plan does not write is there already, with its rows: in the real schema.
        const parent = qualified(tables.includes(key.table) ? to : from, key.table);
        await client.query(
          `ALTER TABLE ${qualified(to, table.name)} ADD FOREIGN KEY (${identList(key.columns)}) REFERENCES ${parent} (${identList(key.references)})`,
        );
      }
    for (const [table, key] of await outwardKeys(client, from, tables))
      await client.query(`ALTER TABLE ${qualified(to, table ?? '')} ADD ${key}`);
  });
};

/** With everything in it; gone before, it changes nothing. The ledger of the rehearsal stays. @throws NotOurs */
export const dropSchema = async (
  client: pg.Client,
  { schema, run }: { schema: string; run: string },
): Promise<void> => {
  const mark = await markedBy(client, schema);
  if (mark === undefined) return;
  if (!isOurs(mark, run)) throw new NotOurs(schema);
  await client.query(`DROP SCHEMA ${ident(schema)} CASCADE`);
};
