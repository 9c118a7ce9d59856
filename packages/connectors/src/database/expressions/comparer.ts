/** Tests defaults, checks and generated columns by evaluating them on the source and on the target. */
import type { ExpressionDifference } from '@perennial/domain/delivery/migration/check/rules';
import type { DatabaseSource } from '@perennial/domain/delivery/migration/plan/rules';
import type pg from 'pg';
import { limitQueries } from '../mysql/time-limit.ts';
import type { SourcePort } from '../ports.ts';
import type { ResolveSecret } from '../resolve-connection.ts';
import { withMysqlSession, withPostgresSession } from '../source-session.ts';
import { mysqlTables } from '../target/mysql-catalog.ts';
import { compareAllChecks, compareColumns } from './compare-table.ts';
import { mysqlEvaluator } from './mysql.ts';
import { type MappedTable, pairsOf } from './pairs.ts';
import type { Evaluator } from './port.ts';
import { postgresEvaluator } from './postgres.ts';
import { sampleRows } from './sample.ts';
import type { Outcome, Trial } from './trial.ts';

export type ComparedSource = {
  settings: DatabaseSource;
  resolve: ResolveSecret;
  reader: SourcePort;
  tables: readonly string[];
};

export type Comparer = {
  /** Whether the source's table has any expression besides sequences. */
  hasExpressions: (table: string) => boolean;
  /** Yields the differences table by table. `target` must be in a transaction, in which these tables exist. */
  compare: (
    target: pg.Client,
    schema: string,
    tables: readonly MappedTable[],
  ) => AsyncGenerator<ExpressionDifference[]>;
};

const comparerOf = (source: Evaluator, reader: SourcePort): Comparer => {
  const defaults = new Map<string, Outcome>();
  return {
    hasExpressions: (table) => source.definitions(table).some(({ sql }) => !sql.startsWith('nextval(')),
    compare: async function* (client, schema, tables) {
      if (tables.length === 0) return;
      const target = await postgresEvaluator(
        client,
        schema,
        tables.map(({ to }) => to.name),
      );
      for (const table of tables) {
        const { plan, from, to } = table;
        const trial: Trial = {
          source,
          target,
          table: from.name,
          pairs: pairsOf(table),
          sample: (columns) => sampleRows(reader, plan, columns),
        };
        yield [
          ...(await compareColumns(trial, to.name, defaults)),
          ...(await compareAllChecks(trial, to.name)),
        ];
      }
    },
  };
};

/** Keeps one more session of the source open during `work`. */
export const withComparer = <T>(
  { settings, resolve, reader, tables }: ComparedSource,
  work: (comparer: Comparer) => Promise<T>,
): Promise<T> => {
  if (settings.kind === 'mysql')
    return withMysqlSession(settings, resolve, async (client, database) => {
      const listed = await mysqlTables(client, database, new Set(tables), settings);
      await limitQueries(client, 5_000);
      return work(comparerOf(mysqlEvaluator(client, listed), reader));
    });
  return withPostgresSession(settings, resolve, async (client, schema) => {
    await client.query('BEGIN READ ONLY');
    return work(comparerOf(await postgresEvaluator(client, schema, tables, settings), reader));
  });
};
