/** Runs the queries of a plan's invariants and totals. */

import { redirect } from '@perennial/connectors/database/rehearsal/redirect';
import { type QueryRows, queryPostgres } from '@perennial/connectors/database/verify/verify-invariant';
import { writtenTables } from '@perennial/domain/delivery/migration/plan/written-tables';
import { CodedError } from '@perennial/messages/coded-error';
import { msg } from '@perennial/messages/message';
import type { OpenRun } from './run-context.ts';

const timeoutMs = 30 * 60_000;

/** Rejects for a source without SQL, which makes the check inconclusive. */
export const querySource =
  ({ source: { ask } }: OpenRun): QueryRows =>
  (sql, limit) =>
    ask ? ask(sql, limit, timeoutMs) : Promise.reject(new CodedError(msg('staging.noSql')));

/** In a rehearsal, a query reads the copies of the written tables and the live version of all others. */
export const queryTarget = ({ plan, target, schema, liveSchema }: OpenRun): QueryRows => {
  const copy = { liveSchema, schema, tables: writtenTables(plan) };
  return queryPostgres(target, timeoutMs, async (sql) =>
    schema === liveSchema ? sql : redirect(target, copy, { sql }),
  );
};
