/** One large table through the whole product. Each is measured once, whatever `--reps` says. */
import { setTimeout as sleep } from 'node:timers/promises';
import { type Result, resultOf } from '@perennial/testkit/bench/statistics';
import type { Part } from '../part.ts';
import {
  type Product,
  phaseLine,
  phaseSeconds,
  secondsLine,
  startProduct,
  withoutCountdown,
} from './stack.ts';
import type { World } from './world.ts';

const withProduct = async (
  world: World,
  work: (product: Product) => Promise<Result[]>,
): Promise<Result[]> => {
  await world.fresh();
  const product = await startProduct({ OLD: world.urls.source, NEW: world.urls.target });
  try {
    return await work(product);
  } finally {
    await product.stop();
  }
};

const unrehearsed = { rehearsals: { count: 0 } };

/** The copy worker's peak over profile, load, verification and full comparison. */
export const memory: Part<World> = (world, _, say) =>
  withProduct(world, async (product) => {
    const no = await product.start({ ...(await product.draft('OLD', 'NEW', '--load-only')), ...unrehearsed });
    const run = await product.until(no, ({ outcome }) => outcome !== undefined);
    if (run.tables[0]?.written !== world.rows) throw new Error(`${no} has not written every row`);
    say(`${world.rows} rows, load only: ${phaseLine(run)}`);
    return [
      resultOf(`worker_rss_${world.rows}_rows`, [product.copyWorkerPeakMb()], 'MB', {
        op: '<=',
        target: 250,
      }),
    ];
  });

/** These steps do nothing else in a plan without invariants. */
const accountingSteps = ['verifyInvariants', 'reconcile'];

/** What the accounting adds to a rehearsed load-only run: of a filtered table, and of a query that joins it. */
export const accounting: Part<World> = (world, _, say) =>
  withProduct(world, async (product) => {
    const plan = await product.draft('OLD', 'NEW', '--load-only');
    await world.source.query('CREATE TABLE shelf AS SELECT n FROM generate_series(0, 99) n; ANALYZE shelf');
    const plans = {
      filter: {
        ...plan,
        tables: plan.tables.map((table) => ({ ...table, where: 'id % 100 > 0' })),
        exclude: [{ reason: 'Not read', tables: ['shelf'] }],
      },
      join: {
        ...plan,
        queries: [{ name: 'shelved', sql: 'SELECT i.* FROM item i JOIN shelf s ON s.n = i.id % 100' }],
        tables: plan.tables.map((table) => ({ ...table, from: 'shelved' })),
      },
    };
    const results: Result[] = [];
    for (const [name, mapped] of Object.entries(plans)) {
      await world.fresh();
      const run = await product.until(await product.start(mapped), ({ outcome }) => outcome !== undefined);
      const steps = (await product.stepSeconds(run)).filter(([step]) => accountingSteps.includes(step));
      const [added = 0, whole = 0] = [steps, phaseSeconds(run)].map((parts) =>
        parts.reduce((sum, [, seconds]) => sum + seconds, 0),
      );
      // The phase of the last step is not in `whole`, because it waits for a person.
      const rest = whole - added + (steps.at(-1)?.[1] ?? 0);
      say(`${name}: ${phaseLine(run)}; ${secondsLine(steps)}`);
      results.push(resultOf(`accounting_${name}`, [(100 * added) / rest], '%', { op: '<=', target: 15 }));
    }
    return results;
  });

const writesPerSecond = 50;

/** Inserts, updates and deletes in turn until `over`. Returns how many were committed, and when the first was refused. */
const write = async ({ source, rows }: World, over: AbortSignal) => {
  const began = Date.now();
  let writes = 0;
  while (!over.aborted) {
    const id = 1 + ((writes * 7_919) % rows);
    const statements = [
      `INSERT INTO item (id, code, name) VALUES (${rows + writes + 1}, 'new', 'new')`,
      `UPDATE item SET weight = weight + 1 WHERE id = ${id}`,
      `DELETE FROM item WHERE id = ${id}`,
    ];
    const isRefused = await source.query(statements[writes % 3] ?? '').then(
      () => false,
      () => true,
    );
    if (isRefused) return { rate: (writes * 1_000) / (Date.now() - began), refusedAt: Date.now() };
    writes += 1;
    await sleep(Math.max(0, began + (writes * 1_000) / writesPerSecond - Date.now()));
  }
  return undefined;
};

/** From the start of the freeze to the end of the smoke checks, with users writing until they are refused. */
export const downtime: Part<World> = (world, _, say) =>
  withProduct(world, async (product) => {
    const over = new AbortController();
    const writing = write(world, over.signal);
    const plan = { ...withoutCountdown(await product.draft('OLD', 'NEW')), ...unrehearsed };
    const run = await product.cutOver(await product.start(plan)).finally(() => over.abort());
    const written = await writing;
    const { frozenAt = 0, downtimeMs = Number.NaN } = run.cutover ?? {};
    if (!written || written.refusedAt < frozenAt) throw new Error('the writes did not end with the freeze');
    say(
      `${world.rows} rows: ${phaseLine(run)}; in the freeze ${secondsLine(await product.stepSeconds(run))}`,
    );
    return [
      resultOf('writes_until_freeze', [written.rate], 'rows/s'),
      resultOf('downtime', [downtimeMs / 1_000], 's', { op: '<=', target: 5 }),
    ];
  });
