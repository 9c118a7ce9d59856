/** What a target will look like after its DDL, found by running the DDL in a transaction that is rolled back. */

import { columnKey } from '@perennial/domain/delivery/migration/coverage/sequences';
import { explained } from '@perennial/domain/delivery/migration/message';
import type {
  DatabaseObject,
  SchemaInfo,
  TableInfo,
} from '@perennial/domain/delivery/migration/schema-info/rules';
import type { CreateTarget, DdlStage } from '@perennial/domain/delivery/migration/target/rules';
import {
  createdTable,
  isAllowed,
  statementsOf,
} from '@perennial/domain/delivery/migration/target/statements';
import type pg from 'pg';
import { introspect } from '../postgres/introspect.ts';
import { rolesAndGrants } from '../postgres/roles.ts';
import { oneStatement } from '../postgres/session.ts';
import { setupFault } from '../source-error.ts';
import { dropCreated } from './drop-created.ts';
import { isRefusal, prepareDdl } from './run-ddl.ts';

export type Preview = SchemaInfo & Required<Pick<SchemaInfo, 'planned'>>;

/** Tables that exist at the same time. Rolling back to a savepoint releases their locks. */
const tablesAtOnce = 300;

export const inTrial = async <T>(client: pg.Client, schema: string, work: () => Promise<T>): Promise<T> => {
  await client.query('BEGIN');
  try {
    await prepareDdl(client, schema, true);
    return await work();
  } finally {
    await client.query('ROLLBACK');
  }
};

/** Within `inTrial`. Returns the server's reason if it refuses the statement. */
export const tryStatement = async (
  client: pg.Client,
  statement: string,
  keep = true,
): Promise<string | undefined> => {
  if (!isAllowed(statement)) return '';
  await client.query('SAVEPOINT statement');
  const reason = await oneStatement(client, statement).then(
    () => undefined,
    (error: unknown) => {
      if (!isRefusal(error)) throw error;
      return error.message;
    },
  );
  await client.query(`${keep && reason === undefined ? '' : 'ROLLBACK TO statement; '}RELEASE statement`);
  return reason;
};

/** The statements before the first table, then batches of tables, each table with the statements that follow it. */
const partsOf = (script: string, schema: string): { prelude: string[]; batches: string[][] } => {
  const parts: string[][] = [[]];
  let tables = tablesAtOnce;
  for (const statement of statementsOf(script)) {
    const table = createdTable(statement, schema);
    if (table?.isPartition === false && tables >= tablesAtOnce) {
      parts.push([]);
      tables = 0;
    }
    if (table) tables += 1;
    parts.at(-1)?.push(statement);
  }
  const [prelude = [], ...batches] = parts;
  return { prelude, batches };
};

/** Within `inTrial`: makes room as a reload will. */
const tryDropping = async (client: pg.Client, runs: readonly string[]): Promise<void> => {
  try {
    for (const run of runs) await dropCreated(client, run);
  } catch (error) {
    if (!isRefusal(error)) throw error;
    throw setupFault(explained('reload.refused', { reason: error.detail ?? error.message }));
  }
};

/** The later scripts are tried only if all tables fit into one batch; the rehearsal runs them in any case. */
export const previewTarget = (
  client: pg.Client,
  schema: string,
  ddl: CreateTarget,
  replacedRuns: readonly string[] = [],
): Promise<Preview> =>
  inTrial(client, schema, async () => {
    const faults: Preview['planned']['faults'] = [];
    await tryDropping(client, replacedRuns);
    const tryAll = async (stage: DdlStage, statements: readonly string[]): Promise<void> => {
      for (const statement of statements) {
        const reason = await tryStatement(client, statement);
        if (reason !== undefined) faults.push({ stage, statement, reason });
      }
    };
    const { prelude, batches } = partsOf(ddl.beforeLoad, schema);
    await tryAll('beforeLoad', prelude);
    await prepareDdl(client, schema, true);
    const before = await introspect(client, schema);
    const existing = new Set(before.tables.map(({ name }) => name));
    const tables = new Map<string, TableInfo>(before.tables.map((table) => [table.name, table]));
    const objects = new Map<string, DatabaseObject>();
    await client.query('SAVEPOINT batch');
    for (const batch of batches) {
      await tryAll('beforeLoad', batch);
      const now = await introspect(client, schema);
      for (const table of now.tables) tables.set(table.name, table);
      for (const one of now.objects ?? []) {
        const id = `${one.kind} ${one.name}`;
        const filled = [...(objects.get(id)?.columns ?? []), ...(one.columns ?? [])];
        const columns = new Map(filled.map((column) => [columnKey(column), column]));
        objects.set(id, {
          ...one,
          ...(columns.size > 0 && { columns: [...columns.values()] }),
          tables: [...new Set([...(objects.get(id)?.tables ?? []), ...one.tables])],
        });
      }
      if (batches.length === 1 && faults.length === 0)
        for (const stage of ['afterLoad', 'atCutover'] as const)
          await tryAll(stage, statementsOf(ddl[stage]));
      await client.query('ROLLBACK TO batch');
    }
    const { elsewhere: _, ...info } = before;
    return {
      ...info,
      ...(await rolesAndGrants(client, schema)),
      ...(batches.length > 0 && { objects: [...objects.values()] }),
      tables: [...tables.values()],
      planned: { tables: [...tables.keys()].filter((name) => !existing.has(name)), faults },
    };
  });

/** Creates the tables batch by batch and rolls them back. `visit` sees each batch while it exists, and returns whether to go on. */
export const visitPlanned = (
  client: pg.Client,
  schema: string,
  { beforeLoad, afterLoad, atCutover }: CreateTarget,
  visit: (tables: string[]) => Promise<boolean>,
): Promise<void> =>
  inTrial(client, schema, async () => {
    const { prelude, batches } = partsOf(beforeLoad, schema);
    // Those for the tables of other batches fail, which does no harm.
    const later = [afterLoad, atCutover]
      .flatMap((script) => statementsOf(script))
      .filter((one) => /\b(CHECK|DEFAULT|FUNCTION)\b/i.test(one));
    for (const statement of prelude) await tryStatement(client, statement);
    await prepareDdl(client, schema, true);
    await client.query('SAVEPOINT batch');
    for (const batch of batches) {
      for (const statement of [...batch, ...later]) await tryStatement(client, statement);
      if (!(await visit(batch.flatMap((statement) => createdTable(statement, schema)?.name ?? [])))) return;
      await client.query('ROLLBACK TO batch');
    }
  });
