/** Runs a plan's smoke checks. The session is read-only, because MySQL cannot roll back DDL or a table without transactions. */
import { limitQueries } from '../../mysql/time-limit.ts';
import type { DeliveryPort } from '../port.ts';
import { cutoverLedger } from './ledger.ts';
import type { Session } from './session.ts';
import { quoted } from './values.ts';

export const smokeSession = async (
  { query, client }: Session,
  alias?: string,
): ReturnType<DeliveryPort['smokeSession']> => {
  if (alias !== undefined) {
    // It hides the real table from this session.
    await query(`CREATE TEMPORARY TABLE perennial_alias (${cutoverLedger.perennial_alias}) CHARSET=utf8mb4`);
    await query(
      `INSERT INTO perennial_alias (name, side, run, fence) VALUES (${quoted(alias)}, 'target', '', 0)`,
    );
  }
  await query('SET SESSION TRANSACTION READ ONLY');
  await limitQueries(client, 60_000);
  await query('SET sql_mode = DEFAULT, time_zone = DEFAULT, @perennial_writes = NULL');
  return async (sql) => (await query(sql)).length;
};
