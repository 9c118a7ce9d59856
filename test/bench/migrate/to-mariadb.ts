/** The delivery of staged rows into MariaDB, with its read-back, beside `mariadb < dump`. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { argv, execPath, resourceUsage, stdout } from 'node:process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import {
  deliveryRun,
  type Ends,
} from '@perennial/activities/delivery/migration/delivery/testing/delivery-run';
import { mariadbMissing } from '@perennial/connectors/testing/mariadb';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { services } from '@perennial/devstack/services';
import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Say } from '../part.ts';
import { startMariadbItems } from './mariadb.ts';

const self = fileURLToPath(import.meta.url);
const run = promisify(execFile);
const workerArgs = services.find(({ name }) => name === 'worker')?.nodeArgs ?? [];
const maxReps = 3;

const secondsOf = async (work: () => Promise<unknown>): Promise<number> => {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1_000;
};

const mustPass = (findings: readonly string[]): void => {
  if (findings.length > 0) throw new Error(findings.join('\n'));
};

const measure = async (ends: Ends, dump: string, rows: number, reps: number, say: Say): Promise<Result[]> => {
  const { hostname, port, username, password, pathname } = new URL(ends.source);
  const login = `--no-defaults -h${hostname} -P${port} -u${username} --password=${password} --skip-ssl --default-character-set=utf8mb4`;
  const shell = (command: string) => run('sh', ['-c', command]);
  const emptyTarget = () =>
    shell(
      `mariadb ${login} -e 'DROP DATABASE IF EXISTS fresh; CREATE DATABASE fresh' && mariadb ${login} fresh < '${dump}.schema'`,
    );
  await shell(`mariadb-dump ${login} --no-data ${pathname.slice(1)} > '${dump}.schema'`);
  await shell(`mariadb-dump ${login} --no-create-info ${pathname.slice(1)} > '${dump}'`);
  await emptyTarget();
  mustPass(await (await deliveryRun(ends)).stage());
  const [rates, ratios, peaks]: [number[], number[], number[]] = [[], [], []];
  for (let rep = 0; rep < Math.min(reps, maxReps); rep += 1) {
    await emptyTarget();
    const theirs = await secondsOf(() => shell(`mariadb ${login} fresh < '${dump}'`));
    await emptyTarget();
    const { seconds, peakMb } = JSON.parse(
      (await run(execPath, [...workerArgs, self, JSON.stringify(ends)])).stdout,
    );
    rates.push(rows / seconds);
    ratios.push(theirs / seconds);
    peaks.push(peakMb);
    say(`${rows} rows into MariaDB: ${seconds.toFixed(1)} s, mariadb < dump ${theirs.toFixed(1)} s`);
  }
  return [
    resultOf('delivery_rate', rates, 'rows/s'),
    resultOf('delivery_against_dump', ratios, 'x', { op: '>=', target: 1 }),
    resultOf('delivery_rss', peaks, 'MB', { op: '<=', target: 250 }),
  ];
};

export const toMariadb = async (rows: number, reps: number, say: Say): Promise<Result[]> => {
  if (mariadbMissing) {
    say('Delivery into MariaDB: not measured, mariadbd not installed');
    return [];
  }
  const folder = await mkdtemp(join(tmpdir(), 'perennial-dump-'));
  const closing = [() => rm(folder, { recursive: true })];
  try {
    const mariadb = await startMariadbItems(rows);
    closing.push(mariadb.stop);
    const staging = await startPostgres(['-c', 'max_wal_size=8GB']);
    closing.push(staging.stop);
    const ends: Ends = {
      no: 'M-1',
      kind: 'mysql',
      source: mariadb.url,
      target: new URL('/fresh', mariadb.url).href,
      staging: staging.url,
    };
    return await measure(ends, join(folder, 'dump.sql'), rows, reps, say);
  } finally {
    for (const close of closing.reverse()) await close();
  }
};

// A process of its own, so that its peak memory is the delivery's.
if (argv[1] === self) {
  const { deliver } = await deliveryRun(JSON.parse(argv[2] ?? ''));
  const seconds = await secondsOf(() => deliver().then(mustPass));
  stdout.write(JSON.stringify({ seconds, peakMb: resourceUsage().maxRSS / 1_000 }));
}
