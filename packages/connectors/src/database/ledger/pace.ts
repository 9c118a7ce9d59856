/**
 * Rate limit shared by all lanes, tables and workers of a run. Lanes read it from the ledger before each
 * chunk, so a manual change takes effect within seconds.
 */
import type { Limits } from '@perennial/domain/delivery/migration/run/rules';
import type pg from 'pg';
import { textRows } from '../postgres/session.ts';

/** `restMs`: how long to wait to stay within the rate limit. */
export const paceOf = async (client: pg.Client, run: string): Promise<Limits & { restMs: number }> => {
  const [row] = await textRows(
    client,
    `SELECT lanes, rows_per_second, greatest(0, extract(epoch FROM paid_until - clock_timestamp()) * 1000)
     FROM perennial.pace WHERE run = $1`,
    [run],
  );
  const [lanes = null, rowsPerSecond = null, restMs] = row ?? [];
  return {
    ...(lanes === null ? {} : { lanes: Number(lanes) }),
    ...(rowsPerSecond === null ? {} : { rowsPerSecond: Number(rowsPerSecond) }),
    restMs: Number(restMs ?? 0),
  };
};

/** Replaces the limits and resets the accumulated delay. */
export const setPace = async (
  client: pg.Client,
  run: string,
  { lanes, rowsPerSecond }: Limits,
): Promise<void> => {
  await client.query(
    `INSERT INTO perennial.pace (run, paid_until, lanes, rows_per_second) VALUES ($1, clock_timestamp(), $2, $3)
     ON CONFLICT (run) DO UPDATE SET paid_until = excluded.paid_until, lanes = excluded.lanes, rows_per_second = excluded.rows_per_second`,
    [run, lanes ?? null, rowsPerSecond ?? null],
  );
};

/** Charges work to the shared rate limit. It took `tookMs`, and would take `costMs` at the permitted rate. */
export const chargeRateLimit = async (
  client: pg.Client,
  run: string,
  { costMs, tookMs }: { costMs: number; tookMs: number },
): Promise<void> => {
  await client.query(
    `INSERT INTO perennial.pace AS p (run, paid_until) VALUES ($1, clock_timestamp() + ($2::float8 - $3::float8) * interval '1 ms')
     ON CONFLICT (run) DO UPDATE
     SET paid_until = greatest(p.paid_until, clock_timestamp() - $3::float8 * interval '1 ms') + $2::float8 * interval '1 ms'`,
    [run, costMs, tookMs],
  );
};
