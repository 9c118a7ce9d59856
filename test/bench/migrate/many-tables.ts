/** Whole runs, from the draft to the cutover, of 200 and of 2,000 small tables. */
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import pg from 'pg';
import type { Say } from '../part.ts';
import {
  type Product,
  phaseLine,
  phaseSeconds,
  secondsLine,
  startProduct,
  withoutCountdown,
} from './stack.ts';

const rowsEach = 20;

/** Every tenth table is referred to by the next. */
const ddlOf = (i: number): string =>
  `CREATE TABLE t${i} (id serial PRIMARY KEY, code text NOT NULL, name text, qty numeric(12,2), made date,
   parent int ${i % 10 === 1 ? `REFERENCES t${i - 1}` : ''})`;

const rowsOf = (i: number): string =>
  `INSERT INTO t${i} SELECT n, 'C' || n, '物料 ' || n, n / 4.0, date '2020-01-01' + n, n FROM generate_series(1, ${rowsEach}) n`;

const execute = async (connectionString: string, statements: readonly string[]): Promise<void> => {
  const client = new pg.Client({ connectionString });
  await client.connect();
  try {
    for (const statement of statements) await client.query(statement);
  } finally {
    await client.end();
  }
};

type Figures = Record<'draftS' | 'downtimeS' | 'runS', number>;

const measure = async (product: Product, index: number, tables: number, say: Say): Promise<Figures> => {
  const ends = [`OLD_${index}`, `NEW_${index}`] as const;
  const began = performance.now();
  await product.draftAndValidate(...ends);
  const draftS = (performance.now() - began) / 1_000;
  say(`${tables} tables: init and validate ${draftS.toFixed(1)} s`);
  const no = await product.start(withoutCountdown(await product.draft(...ends)));
  const inService = await product.cutOver(no);
  say(`${tables} tables, downtime: ${secondsLine(await product.stepSeconds(inService))}`);
  const run = await product.finish(no);
  if (run.tables.filter(({ written }) => written === rowsEach).length !== tables)
    throw new Error(`${no} has not written every row`);
  say(`${tables} tables: ${phaseLine(run)}`);
  return {
    draftS,
    downtimeS: (run.cutover?.downtimeMs ?? Number.NaN) / 1_000,
    runS: phaseSeconds(run).reduce((sum, [, seconds]) => sum + seconds, 0),
  };
};

/** One run of a tenth of the tables, then `reps` runs of all. Each has its own two databases. */
export const manyTables = async (many: number, reps: number, say: Say): Promise<Result[]> => {
  const few = Math.round(many / 10);
  const sizes = [few, ...Array.from({ length: reps }, () => many)];
  const server = await startPostgres(['-c', 'wal_level=logical']);
  try {
    const connections: Record<string, string> = {};
    for (const [run, tables] of sizes.entries())
      for (const side of ['OLD', 'NEW']) {
        const name = `${side}_${run}`;
        const url = server.url.replace(/postgres$/, name.toLowerCase());
        const each = Array.from({ length: tables }, (_, i) =>
          side === 'OLD' ? `${ddlOf(i)}; ${rowsOf(i)}` : ddlOf(i),
        );
        await execute(server.url, [`CREATE DATABASE ${name}`]);
        await execute(url, [...each, 'ANALYZE']);
        connections[name] = url;
      }
    const product = await startProduct(connections);
    try {
      const small = await measure(product, 0, few, say);
      const large: Figures[] = [];
      for (let run = 1; run <= reps; run += 1) large.push(await measure(product, run, many, say));
      const all = (figure: keyof Figures): number[] => large.map((one) => one[figure]);
      const ratios = all('runS').map((seconds) => seconds / small.runS);
      return [
        resultOf(`init_and_validate_${many}_tables`, all('draftS'), 's', { op: '<=', target: 60 }),
        resultOf(`run_${few}_tables`, [small.runS], 's'),
        resultOf(`run_${many}_tables`, all('runS'), 's'),
        resultOf(`downtime_${many}_tables`, all('downtimeS'), 's', { op: '<=', target: 10 }),
        resultOf('run_ratio', ratios, 'x', { op: '<=', target: 12 }),
        resultOf('longest_history', [await product.longestHistory()], 'events', { op: '<=', target: 999 }),
        resultOf(`worker_rss_${many}_tables`, [product.copyWorkerPeakMb()], 'MB', { op: '<=', target: 250 }),
      ];
    } finally {
      await product.stop();
    }
  } finally {
    await server.stop();
  }
};
