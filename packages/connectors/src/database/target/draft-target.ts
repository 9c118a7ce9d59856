/** Drafts the DDL of a target from its source, and leaves out with a note whatever this target cannot create. */

import { explained } from '@perennial/domain/delivery/migration/message';
import type { Source, Target } from '@perennial/domain/delivery/migration/plan/rules';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { sqlName } from '@perennial/domain/delivery/migration/target/names';
import { createTableSql, renderTarget } from '@perennial/domain/delivery/migration/target/render';
import type {
  DraftedTarget,
  SchemaDefinition,
  Selection,
  TableDefinition,
} from '@perennial/domain/delivery/migration/target/rules';
import { headOf } from '@perennial/domain/delivery/migration/target/statements';
import type pg from 'pg';
import { openBacpac } from '../bacpac/open.ts';
import { suggestEncodings } from '../encoding/suggest.ts';
import { sequenceOptions } from '../mysql/sequences.ts';
import { openSource } from '../open-source.ts';
import { openTarget } from '../open-target.ts';
import { textRows } from '../postgres/session.ts';
import type { ResolveSecret } from '../resolve-connection.ts';
import { setupFault } from '../source-error.ts';
import { withMysqlSession, withPostgresSession } from '../source-session.ts';
import { defineBacpac } from './define-bacpac.ts';
import { defineFiles } from './define-files.ts';
import { defineMysql } from './define-mysql.ts';
import { definePostgres } from './define-postgres.ts';
import { dropDisagreeing } from './drop-disagreeing.ts';
import { mysqlTables } from './mysql-catalog.ts';
import { findOutliers } from './mysql-outliers.ts';
import { inTrial, type Preview, previewTarget, tryStatement } from './preview.ts';

const define = async (
  source: Source,
  selection: Selection,
  resolve: ResolveSecret,
): Promise<SchemaDefinition> => {
  const wanted = new Set(selection.tables);
  const isWanted = ({ name }: { name: string }): boolean => wanted.has(name);
  if (source.kind === 'bacpac')
    return defineBacpac(await openBacpac(await resolve(source.connection, 'folder')), selection);
  if (isFileSource(source)) {
    const files = await openSource(source, resolve, [], { drafting: true });
    return defineFiles(files, (await files.introspect()).tables.filter(isWanted)).finally(() =>
      files.close(),
    );
  }
  if (source.kind === 'mysql')
    return withMysqlSession(source, resolve, async (client, database) => {
      const tables = await mysqlTables(client, database, wanted, source);
      const options = await sequenceOptions(client, database);
      return defineMysql(tables, await findOutliers(client, tables), selection.sequences, options);
    });
  return withPostgresSession(source, resolve, (client, schema) =>
    definePostgres(client, { schema, encoding: source.encoding }, selection),
  );
};

const optionalParts = { default: 'noDefault', generated: 'plainColumn', collation: 'collation' } as const;

/** Starts from bare columns and adds each optional part that the target accepts. */
const reduceTable = async (
  client: pg.Client,
  table: TableDefinition,
  { notes }: SchemaDefinition,
): Promise<void> => {
  const { columns, checks } = table;
  const isRefused = async () => (await tryStatement(client, createTableSql(table), false)) !== undefined;
  table.checks = [];
  table.columns = columns.map((column) => ({
    ...column,
    default: undefined,
    generated: undefined,
    collation: undefined,
  }));
  for (const [i, column] of table.columns.entries())
    for (const part of ['collation', 'default', 'generated'] as const) {
      column[part] = columns[i]?.[part];
      if (column[part] === undefined || !(await isRefused())) continue;
      column[part] = undefined;
      if (part === 'generated') column.notNull = false;
      notes.push({ kind: optionalParts[part], object: `${table.name}.${column.name}` });
    }
  for (const check of checks) {
    table.checks.push(check);
    if (await isRefused()) notes.push({ kind: 'omitted', object: `${table.name} ${table.checks.pop()}` });
  }
};

const isOptional = /^(CREATE (FUNCTION|COLLATION)|ALTER DOMAIN) /;

const reduce = (
  client: pg.Client,
  schema: string,
  definition: SchemaDefinition,
  { faults }: Preview['planned'],
): Promise<void> =>
  inTrial(client, schema, async () => {
    const refused = new Set(faults.map(({ statement }) => statement));
    const isKept = (statement: string): boolean => {
      if (refused.has(statement)) definition.notes.push({ kind: 'omitted', object: headOf(statement) });
      return !refused.has(statement);
    };
    definition.prelude = definition.prelude.filter(
      (statement) => !isOptional.test(statement) || isKept(statement),
    );
    for (const statement of definition.prelude) await tryStatement(client, statement);
    for (const table of definition.tables) {
      if (refused.has(createTableSql(table))) await reduceTable(client, table, definition);
      table.indexes = table.indexes.filter(isKept);
      table.foreignKeys = table.foreignKeys.filter(({ statement }) => isKept(statement));
      table.atCutover = table.atCutover.filter(isKept);
    }
  });

type Request = { source: Source; target: Target } & Selection;

/** Changes nothing in either database. Rejects with a setup fault where a table cannot be created at all. */
export const draftTarget = async (request: Request, resolve: ResolveSecret): Promise<DraftedTarget> => {
  const { source, tables } = request;
  if (isFileSource(source)) return draftFrom(request, resolve);
  const unconfigured = await openSource(source, resolve);
  const info = await unconfigured.introspect().finally(() => unconfigured.close());
  // Defaults and comments are read in the encodings that the plan will name.
  const isSettled = source.encoding && source.columnEncodings && source.strictEncoding !== undefined;
  const settings = isSettled ? source : { ...(await suggestEncodings(source, resolve, info)), ...source };
  const reader = await openSource(settings, resolve);
  return draftFrom({ ...request, source: settings }, resolve, {
    settings,
    resolve,
    reader,
    tables,
    info,
  }).finally(() => reader.close());
};

const draftFrom = async (
  { source, target, ...selection }: Request,
  resolve: ResolveSecret,
  compared?: Parameters<typeof dropDisagreeing>[1],
): Promise<DraftedTarget> => {
  const definition = await define(source, selection, resolve);
  const { schema, session, close } = await openTarget(target, resolve);
  try {
    const client = await session('perennial-migration');
    if ((await textRows(client, 'SELECT FROM pg_namespace WHERE nspname = $1', [schema])).length === 0)
      definition.prelude.unshift(`CREATE SCHEMA IF NOT EXISTS ${sqlName(schema)}`);
    // The first round reduces tables, the second drops the indexes and keys that could not be tried before.
    let untested = compared;
    for (let round = 0; ; round += 1) {
      const createTarget = renderTarget(definition);
      const { planned, ...info } = await previewTarget(client, schema, createTarget);
      const fault = planned.faults.find(({ statement }) => !isOptional.test(statement)) ?? planned.faults[0];
      if (
        fault === undefined &&
        untested &&
        (await dropDisagreeing(definition, untested, { client, schema, info }))
      ) {
        untested = undefined;
        continue;
      }
      if (fault === undefined) return { createTarget, ...predicted(definition, info) };
      const isHopeless = round >= 2 || /already exists|permission denied/.test(fault.reason);
      if (isHopeless)
        throw setupFault(
          explained('target.ddl.notDrafted', { statement: headOf(fault.statement), reason: fault.reason }),
        );
      await reduce(client, schema, definition, planned);
    }
  } finally {
    await close();
  }
};

const predicted = (
  { tables }: SchemaDefinition,
  info: DraftedTarget['target'],
): Omit<DraftedTarget, 'createTarget'> => {
  const byName = new Map(tables.map((table) => [table.name, table]));
  return {
    target: {
      ...info,
      tables: info.tables.flatMap((table) => {
        const created = byName.get(table.name);
        return created ? [{ ...table, foreignKeys: created.foreignKeys.map(({ key }) => key) }] : [];
      }),
    },
    tables: tables.flatMap(({ source, name, columns }) => {
      const renamed = columns.filter((column) => column.name !== column.source);
      return source === undefined
        ? []
        : [{ from: source, to: name, renamed: renamed.map((one) => ({ from: one.source, to: one.name })) }];
    }),
  };
};
