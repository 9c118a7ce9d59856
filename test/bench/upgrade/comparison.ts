/** One reading of all tables and the schema, against `pg_dump` or `mysqldump` to `/dev/null`. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { startMariadb } from '@perennial/connectors/testing/mariadb';
import { startSystemPostgres, systemPostgres } from '@perennial/connectors/testing/postgres';
import { median, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part, Say } from '../part.ts';

const run = promisify(execFile);

/** Three quarters of the rows have an integer key, and the others a text key of two columns. */
const postgresRows = (rows: number): string => `DROP TABLE IF EXISTS move, lot;
  CREATE UNLOGGED TABLE move AS SELECT n::bigint AS id, n % 5000 AS product, (n / 7.0)::numeric(18, 4) AS qty,
    timestamptz '2026-01-01' + n * interval '1 s' AS at, n % 3 = 0 AS done, '一次性使用无菌手术包 ' || n AS note
  FROM generate_series(1, ${rows * 0.75}) n;
  CREATE UNLOGGED TABLE lot AS SELECT 'P' || n % 100 AS plant, 'L-' || n AS number, date '2026-01-01' + n % 900 AS expiry, md5(n::text) AS udi
  FROM generate_series(1, ${rows * 0.25}) n;
  ALTER TABLE move ADD PRIMARY KEY (id); ALTER TABLE lot ADD PRIMARY KEY (plant, number)`;

const mysqlRows = (rows: number): string => `CREATE DATABASE erp CHARACTER SET utf8mb4; USE erp;
  CREATE TABLE move (id bigint PRIMARY KEY, product int, qty decimal(18, 4), at datetime, done boolean, note varchar(40));
  INSERT INTO move SELECT seq, seq % 5000, seq / 7, '2026-01-01' + INTERVAL seq SECOND, seq % 3 = 0, concat('一次性使用无菌手术包 ', seq)
  FROM seq_1_to_${rows * 0.75};
  CREATE TABLE lot (plant varchar(4), number varchar(12), expiry date, udi char(32), PRIMARY KEY (plant, number));
  INSERT INTO lot SELECT concat('P', seq % 100), concat('L-', seq), '2026-01-01' + INTERVAL seq % 900 DAY, left(sha2(seq, 256), 32)
  FROM seq_1_to_${rows * 0.25} ORDER BY 1, 2`;

type Runs = Record<'ratios' | 'ms' | 'mb', number[]>;

/** `byRow`: the tables whose rows `mayChange` declares. */
type Subject = { url: string; rows: number; dump: () => Promise<unknown>; byRow?: string[] };

const fillPostgres = async (url: string, rows: number): Promise<Subject> => {
  await run(`${systemPostgres}/psql`, [
    url,
    '-vON_ERROR_STOP=1',
    '-c',
    postgresRows(rows),
    '-c',
    'VACUUM ANALYZE',
  ]);
  return { url, rows, dump: () => run(`${systemPostgres}/pg_dump`, ['--no-sync', '-f', '/dev/null', url]) };
};

const measure = async ({ url, rows, dump, byRow = [] }: Subject, reps: number, say: Say): Promise<Runs> => {
  const runs: Runs = { ratios: [], ms: [], mb: [] };
  for (let rep = 1; rep <= reps; rep += 1) {
    const began = performance.now();
    await dump();
    const dumpMs = performance.now() - began;
    const { stdout } = await run(process.execPath, [
      join(import.meta.dirname, 'comparison-reader.ts'),
      url,
      ...byRow,
    ]);
    const [ms = Number.NaN, mb = Number.NaN, read] = stdout.split(' ').map(Number);
    if (read !== rows) throw new Error(`The comparison read ${read} of ${rows} rows`);
    runs.ratios.push(ms / dumpMs);
    runs.ms.push(ms);
    runs.mb.push(mb);
    say(`comparison ${rep}/${reps}: ${rows} rows in ${Math.round(ms)} ms, dump ${Math.round(dumpMs)} ms`);
  }
  return runs;
};

const measureMysql = async (rows: number, reps: number, say: Say): Promise<Runs> => {
  const { url, port, stop } = await startMariadb();
  const login = [
    '--no-defaults',
    '-h127.0.0.1',
    `-P${port}`,
    '-usite',
    '-psite-password',
    '--default-character-set=utf8mb4',
  ];
  const dump = () => run('mysqldump', [...login, '--single-transaction', '--result-file=/dev/null', 'erp']);
  try {
    await run('mysql', [...login, '-e', mysqlRows(rows)]);
    return await measure({ url: url('erp'), rows, dump }, reps, say);
  } finally {
    await stop();
  }
};

export const comparison =
  (rows: number): Part<unknown> =>
  async (_, reps, say) => {
    const { url, stop } = await startSystemPostgres();
    try {
      const mysql = await measureMysql(rows, reps, say);
      const subject = await fillPostgres(url, rows);
      const usual = await measure(subject, reps, say);
      const byRow = await measure({ ...subject, byRow: ['*'] }, Math.min(reps, 3), say);
      const large = await measure(await fillPostgres(url, 10 * rows), Math.min(reps, 3), say);
      const perRow = large.ms.map((ms) => ms / 10 / median(usual.ms));
      return [
        resultOf('comparison_vs_pg_dump', usual.ratios, 'x', { op: '<=', target: 1.5 }),
        resultOf('comparison_memory', usual.mb, 'MB', { op: '<', target: 150 }),
        resultOf('comparison_10x_vs_pg_dump', large.ratios, 'x', { op: '<=', target: 1.5 }),
        resultOf('comparison_10x_memory', large.mb, 'MB', { op: '<', target: 150 }),
        resultOf('comparison_10x_time_per_row', perRow, 'x', { op: '<=', target: 1.2 }),
        resultOf('comparison_by_row_vs_pg_dump', byRow.ratios, 'x'),
        resultOf('comparison_by_row_memory', byRow.mb, 'MB', { op: '<', target: 150 }),
        resultOf('comparison_vs_mysqldump', mysql.ratios, 'x', { op: '<=', target: 1.5 }),
        resultOf('comparison_mysql_memory', mysql.mb, 'MB', { op: '<', target: 150 }),
      ];
    } finally {
      await stop();
    }
  };
