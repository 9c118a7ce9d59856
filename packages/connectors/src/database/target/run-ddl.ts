/** Runs statements of a plan's `createTarget`, each exactly once per load, however often an activity is repeated. */
import { createHash } from 'node:crypto';
import { explained } from '@perennial/domain/delivery/migration/message';
import { headOf, isAllowed } from '@perennial/domain/delivery/migration/target/statements';
import type { Text } from '@perennial/messages/message';
import pg from 'pg';
import { isUnavailable } from '../is-unavailable.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { ident, isUserSchema } from '../postgres/identifier.ts';
import { oneStatement, textRows } from '../postgres/session.ts';

/** `scratch` rewrites a statement for the scratch schemas of a rehearsal; it is absent for the real load. */
export type DdlTarget = { run: string; schema: string; scratch?: (statement: string) => string };

/** The statement is at fault, and repeating it will not help. `code` is the SQLSTATE, if the server refused it. */
export class DdlRefused extends Error {
  readonly code: string | undefined;
  readonly text: Text;
  constructor(text: Text, code?: string) {
    super(text.message);
    this.text = text;
    this.name = 'DdlRefused';
    this.code = code;
  }
}

/** Excludes transient errors: deadlocks, lock timeouts and lost connections. */
export const isRefusal = (error: unknown): error is pg.DatabaseError =>
  error instanceof pg.DatabaseError && !isUnavailable(error) && !/^(40|55P03|57)/.test(error.code ?? '');

/** By default PostgreSQL has room for about 6,400 locks in all, and a table takes four to six. */
export const inBatches = <T>(items: readonly T[], size = 100): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size));

/**
 * For the rest of the transaction. Types and functions of extensions are found without their schema, except for those
 * that another rehearsal installed and will drop with everything that uses them.
 */
export const prepareDdl = async (client: pg.Client, schema: string, withScratch = false): Promise<void> => {
  await client.query(
    `SELECT set_config('check_function_bodies', 'off', true), set_config('lock_timeout', '30s', true),
            set_config('search_path', concat_ws(', ', $1::text, string_agg(DISTINCT quote_ident(n.nspname), ', ')), true)
     FROM pg_extension e JOIN pg_namespace n ON n.oid = e.extnamespace
     WHERE n.nspname <> 'pg_catalog' AND ($2 OR n.nspname !~ '_rehearsal_[0-9]+$' OR ${isUserSchema(schema)})`,
    [ident(schema), withScratch],
  );
};

/** @throws DdlRefused */
export const execute = async (client: pg.Client, statement: string, shown = statement): Promise<void> => {
  if (!isAllowed(statement))
    throw new DdlRefused(explained('target.ddl.notAllowed', { statement: headOf(shown) }));
  try {
    await oneStatement(client, statement);
  } catch (error) {
    if (!isRefusal(error)) throw error;
    throw new DdlRefused(
      explained('target.ddl.refused', { statement: headOf(shown), reason: error.message }),
      error.code,
    );
  }
};

/** The objects that can be dropped by themselves. */
export const objectsSql = `
  SELECT tableoid AS catalog, oid, xmin FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'S')
  UNION ALL SELECT tableoid, oid, xmin FROM pg_type WHERE typrelid = 0 AND typelem = 0 OR typtype = 'd'
    OR typrelid IN (SELECT oid FROM pg_class WHERE relkind = 'c')
  ${['proc', 'namespace', 'extension', 'collation'].map((name) => `UNION ALL SELECT tableoid, oid, xmin FROM pg_${name}`).join(' ')}`;

/** Returns the names of the objects that `work` created. Parts of other objects go with those and are left out. */
const recordCreated = async (
  client: pg.Client,
  run: string,
  work: () => Promise<void>,
): Promise<string[]> => {
  const [before] = await textRows(
    client,
    `SELECT coalesce(array_agg(oid), '{}') FROM (${objectsSql}) o WHERE oid >= 16384`,
  );
  await work();
  const rows = await textRows(
    client,
    `INSERT INTO perennial.ddl_object SELECT $1, catalog, oid FROM (${objectsSql}) o
     WHERE oid >= 16384 AND xmin::text = (txid_current() % 4294967296)::text AND oid NOT IN (SELECT unnest($2::oid[]))
       AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = catalog AND objid = o.oid AND objsubid = 0 AND deptype IN ('i', 'e'))
     ON CONFLICT DO NOTHING RETURNING catalog = 'pg_extension'::regclass, (pg_identify_object(catalog, object, 0)).identity`,
    [run, before?.[0]],
  );
  return rows.flatMap(([isExtension, name]) => (isExtension === 't' ? [] : [name ?? '']));
};

/** Nothing in a live schema may change before the plan is approved. */
const refuseOutside = async (
  client: pg.Client,
  schema: string,
  created: readonly string[],
): Promise<void> => {
  const [locked] = await textRows(
    client,
    `SELECT c.oid::regclass FROM pg_locks l JOIN pg_class c ON c.oid = l.relation JOIN pg_namespace n ON n.oid = c.relnamespace
     WHERE l.pid = pg_backend_pid() AND l.mode IN ('ShareLock', 'AccessExclusiveLock') AND n.nspname !~ '^pg_' AND NOT ${isUserSchema(schema)}`,
  );
  const object = locked?.[0] ?? created.find((name) => !/_rehearsal_\d+"?(\.|$)/.test(name));
  if (object) throw new DdlRefused(explained('target.ddl.outside', { object }));
};

const hashOf = (statement: string): string => createHash('sha256').update(statement).digest('base64url');

export const pendingOf = async (
  client: pg.Client,
  run: string,
  statements: readonly string[],
): Promise<string[]> => {
  const done = new Set(
    (await textRows(client, 'SELECT hash FROM perennial.ddl_statement WHERE run = $1', [run])).flat(),
  );
  return statements.filter((statement) => !done.has(hashOf(statement)));
};

/** They create nothing that outlives its table. */
const belongsToTable = /^(ALTER|COMMENT|GRANT|CREATE\s+(UNIQUE|INDEX|TRIGGER))\b/i;

/** One transaction. @throws DdlRefused */
export const runDdl = (
  client: pg.Client,
  { run, schema, scratch }: DdlTarget,
  statements: readonly string[],
): Promise<void> =>
  inTransaction(client, async () => {
    await prepareDdl(client, schema);
    // Waits for an earlier attempt that is still running, and then skips what that one did.
    const claimed = await textRows(
      client,
      'INSERT INTO perennial.ddl_statement SELECT $1, unnest($2::text[]) ON CONFLICT DO NOTHING RETURNING hash',
      [run, statements.map(hashOf)],
    );
    const own = statements.filter((statement) => claimed.some(([hash]) => hash === hashOf(statement)));
    const work = async (): Promise<void> => {
      for (const statement of own) await execute(client, scratch?.(statement) ?? statement, statement);
    };
    const isTracked = own.some((statement) => !belongsToTable.test(statement));
    const created = isTracked ? await recordCreated(client, run, work) : await work().then(() => []);
    if (scratch) await refuseOutside(client, schema, created);
  });

/** A whole script, in as many transactions as its locks need. @throws DdlRefused */
export const runScript = async (
  client: pg.Client,
  target: DdlTarget,
  statements: readonly string[],
): Promise<void> => {
  for (const batch of inBatches(await pendingOf(client, target.run, statements), 200))
    await runDdl(client, target, batch);
};
