import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import type pg from 'pg';
import { reasonOf } from '../../errors.ts';
import { inTransaction } from '../ledger/transaction.ts';
import { oneStatement, takeRole } from '../postgres/session.ts';

export type SmokeCheck = { id: string; role?: string; sql: string };

/** For a trial before the cutover. Both run in the check's transaction; `prepare` returns the statement to run. */
export type SmokeTrial = { prepare: () => Promise<string>; isMeaningless?: () => Promise<boolean> };

class Undo extends Error {}

/** A finding has 300 characters, and the remedy comes last. */
const excerpt = (text: string): string => {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return line.length <= 110 ? line : `${line.slice(0, 109).toWellFormed()}…`;
};

const head = (id: string) => ({ level: 'L3', id }) as const;

/** An error of the server is a failure. A check that could not be run at all is inconclusive. */
export const smokeError = ({ id }: SmokeCheck, error: unknown): CheckResult => {
  const isRefused =
    error instanceof Error && 'code' in error && /^([0-9A-Z]{5}|ER_\w+)$/.test(String(error.code));
  const verdict = isRefused ? 'failed' : 'inconclusive';
  return { ...head(id), verdict, ...evidenceOf('smoke.error', { id, reason: excerpt(reasonOf(error)) }) };
};

/** A check passes when it returns at least one row. */
export const smokeResult = ({ id, role, sql }: SmokeCheck, rows: number): CheckResult => {
  const by = role === undefined ? msg('smoke.asMigrationUser') : msg('smoke.asRole', { name: role });
  if (rows > 0) return { ...head(id), verdict: 'passed', ...asEvidence(msg('smoke.rows', { rows, by })) };
  const params = { id, sql: excerpt(sql) };
  const why =
    role === undefined
      ? evidenceOf('smoke.noRows', params)
      : evidenceOf('smoke.noRowsAsRole', { ...params, role });
  return { ...head(id), verdict: 'failed', ...why };
};

/** Runs one statement as a role of the new system, if it names one, and rolls it back. */
export const smokeCheck = async (
  client: pg.Client,
  check: SmokeCheck,
  trial?: SmokeTrial,
): Promise<CheckResult> => {
  const { id, role, sql } = check;
  let rows = 0;
  let isMeaningless = false;
  try {
    await inTransaction(client, async () => {
      const text = (await trial?.prepare()) ?? sql;
      if (role !== undefined) await takeRole(client, role);
      await client.query(`SET LOCAL statement_timeout = '60s'`);
      rows = (await oneStatement(client, text)).length;
      isMeaningless = (await trial?.isMeaningless?.()) ?? false;
      throw new Undo();
    });
  } catch (error) {
    if (!(error instanceof Undo)) return smokeError(check, error);
  }
  return isMeaningless
    ? { ...head(id), verdict: 'skipped', ...evidenceOf('smoke.notRehearsed', { id }) }
    : smokeResult(check, rows);
};
