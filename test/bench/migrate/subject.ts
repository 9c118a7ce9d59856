/** The copy engine beside what everybody has: `COPY | COPY`, and one row at a time. */

import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import { type Measured, type Part, runParts, type Say } from '../part.ts';
import { migrateApart } from './apart.ts';
import { readBack, rowAtATime, runPipe } from './baseline.ts';
import { fromMariadb } from './from-mariadb.ts';
import { manyTables } from './many-tables.ts';
import { mysqlCutover } from './mysql-cutover.ts';
import { behindFreeze, findDigit } from './ours.ts';
import { throughAgent } from './through-agent.ts';
import { toMariadb } from './to-mariadb.ts';
import { accounting, downtime, memory } from './whole-runs.ts';
import { startWorld, type World } from './world.ts';

/** Rows that are enough to know the rate of one at a time. */
const sample = 5_000;

const against = async (world: World, reps: number, say: Say): Promise<Result[]> => {
  const { rows, urls } = world;
  const piped: number[] = [];
  const ratios: Record<'copy' | 'upsert', number[]> = { copy: [], upsert: [] };
  const rates: Record<'copy' | 'upsert', number[]> = { copy: [], upsert: [] };
  const limits: number[] = [];
  const single: number[] = [];
  const times: number[] = [];
  const peaks: number[] = [];
  for (let rep = 0; rep < reps; rep += 1) {
    await world.fresh();
    const seconds = await runPipe(urls.source, urls.target, 'item');
    piped.push(rows / seconds);
    limits.push(seconds / (seconds + (await readBack(urls.target, 'item'))));
    for (const mode of ['copy', 'upsert'] as const) {
      await world.fresh();
      const { loadS, verifyS, verdict, peakMb } = await migrateApart({ ...urls, mode, verify: true });
      if (verdict !== 'passed') throw new Error(`the ${mode} was verified as ${verdict}`);
      rates[mode].push(rows / (loadS + verifyS));
      ratios[mode].push(seconds / (loadS + verifyS));
      peaks.push(peakMb);
      say(
        `migrate ${rep + 1}/${reps} ${mode}: load ${loadS.toFixed(1)} s, checksums ${verifyS.toFixed(1)} s; COPY | COPY ${seconds.toFixed(1)} s`,
      );
    }
    await world.fresh();
    single.push(await rowAtATime(urls.source, urls.target, 'item', sample));
    times.push((rates.upsert.at(-1) ?? 0) / (single.at(-1) ?? 1));
  }
  return [
    resultOf('pipe_rate', piped, 'rows/s'),
    resultOf('pipe_and_read_back_ratio', limits, 'x'),
    resultOf('copy_rate', rates.copy, 'rows/s'),
    resultOf('copy_ratio', ratios.copy, 'x', { op: '>=', target: 0.65 }),
    resultOf('upsert_rate', rates.upsert, 'rows/s'),
    resultOf('upsert_ratio', ratios.upsert, 'x', { op: '>=', target: 0.4 }),
    resultOf('row_at_a_time_rate', single, 'rows/s'),
    resultOf('upsert_against_row_at_a_time', times, 'x', { op: '>=', target: 25 }),
    resultOf('engine_rss', peaks, 'MB', { op: '<=', target: 250 }),
  ];
};

/** One row in so many is changed after the load. */
const changedEvery = 2_000;

const oneDigit = async (world: World, _: number, say: Say): Promise<Result[]> => {
  await world.fresh();
  await migrateApart({ ...world.urls, mode: 'copy', verify: false });
  const freeze = await behindFreeze(world, changedEvery);
  say(
    `behind the freeze ${freeze.touchedS.toFixed(2)} s, read whole ${freeze.wholeS.toFixed(1)} s: ${freeze.evidence}`,
  );
  if (!freeze.evidence.includes('read again')) throw new Error('the table was read whole behind the freeze');
  const { seconds, evidence } = await findDigit(world);
  say(`one changed digit, named after ${seconds.toFixed(1)} s: ${evidence}`);
  if (!evidence.includes('price')) throw new Error(`the changed digit was not named: ${evidence}`);
  return [
    resultOf('verified_whole', [freeze.wholeS], 's'),
    resultOf('verified_behind_freeze', [freeze.touchedS], 's'),
    resultOf('one_digit_named', [seconds], 's', { op: '<=', target: 30 }),
  ];
};

const inWorld =
  (part: Part<World>): Part<Sizes> =>
  async ({ rows }, reps, say) => {
    const world = await startWorld(rows);
    try {
      return await part(world, reps, say);
    } finally {
      await world.stop();
    }
  };

type Sizes = { rows: number; tables: number; cases: readonly string[] };

/** Each on servers of its own. */
export const migrateCases: Record<string, Part<Sizes>> = {
  copy: inWorld(against),
  digit: inWorld(oneDigit),
  pgloader: ({ rows }, reps, say) => fromMariadb(rows, reps, say),
  deliver: ({ rows }, reps, say) => toMariadb(rows, reps, say),
  accounting: inWorld(accounting),
  agent: inWorld(throughAgent),
  memory: inWorld(memory),
  downtime: inWorld(downtime),
  'mysql-cutover': ({ rows }, _, say) => mysqlCutover(rows, say),
  tables: ({ tables }, reps, say) => manyTables(tables, reps, say),
};

export const migrate = (reps: number, say: Say, sizes: Sizes): Promise<Measured> => {
  const chosen = Object.entries(migrateCases).filter(([name]) => sizes.cases.includes(name));
  return runParts(Object.fromEntries(chosen), sizes, reps, say);
};
