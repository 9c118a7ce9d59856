/** Plants one mistake at a time in a correct mapping. `FAULT_SEED` generates other data. The oracle is plain SQL. */
import { mariadbMissing, startMariadb } from '@perennial/connectors/testing/mariadb';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { wholeNumber } from '@perennial/testkit/env';
import { pick, seeded } from '@perennial/testkit/random';
import { afterAll, expect, test } from 'vitest';
import { aMariadb, aPostgres } from '../testing/target-world.ts';
import { accountedRun } from './testing/accounted-run.ts';
import { correctMapping, mistakes, newSystem, oldSystem } from './testing/mistakes.ts';

const random = seeded(wholeNumber('FAULT_SEED', 1));
const [postgres, mariadb] = await Promise.all([startPostgres(), mariadbMissing ? undefined : startMariadb()]);
afterAll(() => Promise.all([postgres.stop(), mariadb?.stop()]));

const script = oldSystem((n) => Math.floor(random() * n));
const sources = [await aPostgres(postgres, script), ...(mariadb ? [await aMariadb(mariadb, script)] : [])];
const target = await aPostgres(postgres);
const books = await sources[0].sql(`SELECT count(*), count(funit), sum(fgrams)::numeric(14,3),
  (SELECT sum(famount) FROM t_invoice), (SELECT count(*) || ' ' || sum(fqty) FROM t_stock) FROM t_item`);

const load = async (from, mapping) => {
  await target.sql(`drop schema if exists perennial, public cascade; create schema public; ${newSystem}`);
  const result = await accountedRun(from, target, mapping);
  const loaded = await target.sql(`SELECT count(*), count(unit), sum(grams),
    (SELECT sum(owed) FROM receivable), (SELECT count(*) || ' ' || sum(qty) FROM stock) FROM item`);
  return { ...result, loaded };
};

test.each(sources)(
  'the correct mapping from $kind passes, with nothing to waive or to explain',
  async (from) => {
    const { stops, leading, loaded, run } = await load(from, correctMapping);
    expect({ stops, leading, loaded }).toEqual({ stops: [], leading: [], loaded: books });
    expect((await run.prove()).coverage.limits).toEqual([]);
  },
);

test.each(
  Object.entries(mistakes).flatMap(([kind, some]) =>
    some.map(([right, wrong, names]) => ({ kind, right, wrong, names, from: pick(random, sources) })),
  ),
)('a wrong $kind stops the run or leads the summary: $wrong', async ({ right, wrong, names, from }) => {
  expect(correctMapping).toContain(right);
  const { stops, leading, loaded } = await load(from, correctMapping.replace(right, wrong));
  // A plan that is refused outright would show nothing about the accounting.
  expect(stops).not.toContain('probe failed');
  if (loaded[0] !== books[0]) expect(leading[0]).toContain(names);
});
