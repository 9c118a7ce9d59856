/** MariaDB into an empty PostgreSQL database, with schema, indexes and a foreign key: the whole product beside pgloader. */
import { mariadbMissing } from '@perennial/connectors/testing/mariadb';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import pg from 'pg';
import type { Say } from '../part.ts';
import { startMariadbItems } from './mariadb.ts';
import { hasPgloader, pgloaderDatabase } from './pgloader.ts';
import { type Product, phaseLine, phaseSeconds, secondsLine, startProduct } from './stack.ts';

const maxRows = 1_000_000;
const maxReps = 3;

const queryOnce = async (connectionString: string, sql: string): Promise<string> => {
  const client = new pg.Client({ connectionString });
  await client.connect();
  try {
    return JSON.stringify((await client.query({ text: sql, rowMode: 'array' })).rows);
  } finally {
    await client.end();
  }
};

const builtSql = `SELECT count(*), sum(weight), (SELECT count(*) FROM pg_indexes WHERE schemaname = 'public'),
  (SELECT count(*) FROM pg_constraint WHERE conrelid = 'item'::regclass AND contype = 'f' AND convalidated) FROM item`;

const databaseAt = (url: string, name: string): string => url.replace(/postgres$/, name);

type Sides = { product: Product; source: { url: string }; server: { url: string }; rows: number };

const measure = async (
  { product, source, server, rows }: Sides,
  reps: number,
  say: Say,
): Promise<Result[]> => {
  const urlOf = (name: string): string => databaseAt(server.url, name);
  const times: { theirs: number; ours: number; whole: number }[] = [];
  for (let rep = 0; rep < Math.min(reps, maxReps); rep += 1) {
    for (const name of ['ours', 'theirs'])
      for (const sql of [`DROP DATABASE IF EXISTS ${name} WITH (FORCE)`, `CREATE DATABASE ${name}`])
        await queryOnce(server.url, sql);
    const theirs = await pgloaderDatabase(source.url, urlOf('theirs'));
    await queryOnce(server.url, 'CHECKPOINT');
    const plan = await product.draft('OLD', 'NEW', '--kind', 'mysql', '--create-target', '--load-only');
    const no = await product.start({ ...plan, rehearsals: { count: 0 } });
    const run = await product.until(no, ({ outcome }) => outcome !== undefined);
    const built = [await queryOnce(urlOf('ours'), builtSql), await queryOnce(urlOf('theirs'), builtSql)];
    if (built[0] !== built[1]) throw new Error(`the two targets differ: ${built.join(' and ')}`);
    const loadAt = run.phases.find(({ phase }) => phase === 'load')?.startedAt ?? Number.NaN;
    const ours = ((await product.verifiedAt(no)) - loadAt) / 1_000;
    times.push({ theirs, ours, whole: phaseSeconds(run).reduce((sum, [, seconds]) => sum + seconds, 0) });
    say(
      `${rows} rows from MariaDB: ${ours.toFixed(1)} s, pgloader ${theirs.toFixed(1)} s; ${phaseLine(run)}`,
    );
    say(secondsLine(await product.stepSeconds(run)));
  }
  const each = (of: (time: (typeof times)[number]) => number): number[] => times.map(of);
  return [
    resultOf(
      'pgloader_rate',
      each(({ theirs }) => rows / theirs),
      'rows/s',
    ),
    resultOf(
      'mariadb_rate',
      each(({ ours }) => rows / ours),
      'rows/s',
    ),
    resultOf(
      'mariadb_against_pgloader',
      each(({ theirs, ours }) => theirs / ours),
      'x',
      { op: '>=', target: 1.6 },
    ),
    resultOf(
      'whole_run_against_pgloader',
      each(({ theirs, whole }) => theirs / whole),
      'x',
    ),
  ];
};

/**
 * The ratio is of the work that both do: schema, rows and indexes, ours with its checksums. The whole run also profiles the
 * source before, and compares both sides in full afterwards.
 */
export const fromMariadb = async (wanted: number, reps: number, say: Say): Promise<Result[]> => {
  const missing = [...(mariadbMissing ? ['mariadbd'] : []), ...((await hasPgloader()) ? [] : ['pgloader'])];
  if (missing.length > 0) {
    say(`MariaDB to PostgreSQL against pgloader: not measured, ${missing.join(' and ')} not installed`);
    return [];
  }
  const rows = Math.min(wanted, maxRows);
  const closing: (() => Promise<void>)[] = [];
  try {
    const source = await startMariadbItems(rows);
    closing.push(source.stop);
    const server = await startPostgres(['-c', 'shared_buffers=512MB', '-c', 'max_wal_size=8GB']);
    closing.push(server.stop);
    const product = await startProduct({ OLD: source.url, NEW: databaseAt(server.url, 'ours') });
    closing.push(product.stop);
    return await measure({ product, source, server, rows }, reps, say);
  } finally {
    for (const close of closing.reverse()) await close();
  }
};
