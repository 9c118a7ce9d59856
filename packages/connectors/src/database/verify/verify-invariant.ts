import type { Invariant } from '@perennial/domain/delivery/migration/plan/rules';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg, multiline, sentences, toField } from '@perennial/messages/message';
import type pg from 'pg';
import { reasonOf } from '../../errors.ts';
import { isUnavailable } from '../is-unavailable.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { oneStatement, textRows } from '../postgres/session.ts';

/** Runs a query on the source or the target and returns at most `limit` rows. */
export type QueryRows = (sql: string, limit: number) => Promise<(string | null)[][]>;

/** Maximum rows listed in the evidence. */
const shown = 5;

/** Reads only: the query is the body of a cursor in a READ ONLY transaction. */
export const queryPostgres =
  (client: pg.Client, timeoutMs: number, redirect = async (sql: string): Promise<string> => sql): QueryRows =>
  (sql, limit) =>
    inTransaction(client, async () => {
      await client.query('SAVEPOINT perennial_ask');
      const query = await redirect(sql);
      await client.query('SET TRANSACTION READ ONLY');
      await client.query(`SET LOCAL statement_timeout = ${Math.round(timeoutMs)}`);
      await oneStatement(client, `DECLARE perennial_invariant NO SCROLL CURSOR FOR ${query}`);
      const rows = await textRows(client, `FETCH ${limit} FROM perennial_invariant`);
      await client.query('ROLLBACK TO perennial_ask');
      return rows;
    });

const line = (row: readonly (string | null)[]): string => row.map((value) => value ?? 'NULL').join(', ');

const without = (rows: readonly string[], others: readonly string[]): string[] => {
  const there = new Set(others);
  return rows.filter((row) => !there.has(row));
};

/** Waits for both even if one fails, so that no query keeps running on a session that is reused. */
const both = async <T>(...asked: [Promise<T>, Promise<T>]): Promise<[T, T]> => {
  await Promise.allSettled(asked);
  return Promise.all(asked);
};

/**
 * Without `source`, an invariant passes if its query returns no rows. With it, both sides must return the
 * same rows in any order. A query error is inconclusive.
 */
export const verifyInvariant = async (
  invariant: Invariant,
  askTarget: QueryRows,
  askSource: QueryRows,
): Promise<CheckResult> => {
  const head = { level: 'L3', id: invariant.id } as const;
  try {
    if (invariant.source === undefined) {
      const rows = await askTarget(invariant.target, shown + 1);
      if (rows.length === 0)
        return { ...head, verdict: 'passed', ...asEvidence(msg('verify.invariantHolds')) };
      const more = rows.length > shown ? ['…'] : [];
      return {
        ...head,
        verdict: 'failed',
        ...asEvidence(multiline([msg('verify.violatedBy'), ...rows.slice(0, shown).map(line), ...more])),
        ...toField(
          'summary',
          rows.length > shown
            ? msg('verify.manyViolations', { count: shown })
            : msg('verify.violations', { count: rows.length }),
        ),
      };
    }
    const limit = 100_000;
    const [before, after] = await both(
      askSource(invariant.source, limit + 1),
      askTarget(invariant.target, limit + 1),
    );
    if (before.length > limit || after.length > limit)
      return {
        ...head,
        verdict: 'inconclusive',
        ...asEvidence(msg('verify.tooManyRows', { limit })),
      };
    const [expected, actual] = [before, after].map((rows) => rows.map(line).sort());
    const lost = without(expected ?? [], actual ?? []);
    const added = without(actual ?? [], expected ?? []);
    if (before.length === after.length && lost.length === 0 && added.length === 0)
      return { ...head, verdict: 'passed', ...asEvidence(msg('verify.rowsEqual', { count: before.length })) };
    const words = [
      ...lost.slice(0, shown).map((row) => msg('verify.sourceOnly', { row })),
      ...added.slice(0, shown).map((row) => msg('verify.targetOnly', { row })),
    ];
    const counts = msg('verify.rowCounts', { before: before.length, after: after.length });
    const unmatched = msg('verify.unmatchedRows', { before: lost.length, after: added.length });
    return {
      ...head,
      verdict: 'failed',
      ...asEvidence(multiline([counts, ...words])),
      ...toField('summary', sentences(counts, unmatched)),
    };
  } catch (error) {
    // An outage is retried instead of being reported as a finding.
    if (isUnavailable(error)) throw error;
    return {
      ...head,
      verdict: 'inconclusive',
      ...asEvidence(msg('verify.queryFailed', { detail: reasonOf(error) })),
    };
  }
};
