/** Plants one mistake at a time in a correct mapping. `FAULT_SEED` generates other data. The oracle is plain SQL. */
import { mariadbMissing, startMariadb } from '@perennial/connectors/testing/mariadb';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { wholeNumber } from '@perennial/testkit/env';
import { pick, seeded } from '@perennial/testkit/random';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { aMariadb, aPostgres } from '../testing/target-world.ts';
import { accountedRun } from './testing/accounted-run.ts';
import { correctMapping, mistakes, newSystem, oldSystem, statedMistakes } from './testing/mistakes.ts';

const random = seeded(wholeNumber('FAULT_SEED', 1));
const [postgres, mariadb] = await Promise.all([startPostgres(), mariadbMissing ? undefined : startMariadb()]);
afterAll(() => Promise.all([postgres.stop(), mariadb?.stop()]));

const script = oldSystem((n) => Math.floor(random() * n));
const sources = [await aPostgres(postgres, script), ...(mariadb ? [await aMariadb(mariadb, script)] : [])];
const inMysql = newSystem
  .replaceAll('lot text', 'lot varchar(9)')
  .replace(
    'customer int, debit numeric, credit numeric',
    'id serial, customer int, debit numeric(14,2), credit numeric(14,2)',
  );
const targets = [
  await aPostgres(postgres),
  ...(mariadb ? [{ ...(await aMariadb(mariadb, inMysql)), stagingUrl: postgres.url }] : []),
];
const ends = [
  ...sources.map((from) => ({ from, to: targets[0] })),
  ...targets.slice(1).map((to) => ({ from: sources[1], to })),
];
const books = await sources[0].sql(`SELECT count(*), count(funit), sum(fgrams)::numeric(14,3),
  (SELECT sum(famount) FROM t_invoice), (SELECT count(*) || ' ' || sum(fqty) FROM t_stock),
  (SELECT concat_ws(' ', sum(fprepaid), sum(fdebit), sum(fcredit)) FROM t_deposit) FROM t_item`);

const load = async ({ from, to: target }, mapping) => {
  if (target.kind === 'postgres')
    await target.sql(`drop schema if exists perennial, public cascade; create schema public; ${newSystem}`);
  const result = await accountedRun(from, target, mapping);
  if (target.kind === 'mysql') {
    onTestFinished(() => result.run.step('stopDelta', 'discardLoad', 'clearStaging'));
    if (!result.stops.includes('probe failed')) expect(await result.run.step('deliver')).toEqual([]);
  }
  const loaded = await target.sql(`SELECT count(*), count(unit), sum(grams),
    (SELECT sum(owed) FROM receivable), (SELECT concat(count(*), ' ', sum(qty)) FROM stock),
    (SELECT concat_ws(' ', (SELECT sum(prepaid) FROM receivable), sum(debit), sum(credit)) FROM turnover) FROM item`);
  return { ...result, loaded };
};

test.each(ends)(
  'the correct mapping from $from.kind to $to.kind passes, with nothing to waive or to explain',
  async (both) => {
    const { stops, leading, loaded, run } = await load(both, correctMapping);
    expect({ stops, leading, loaded }).toEqual({ stops: [], leading: [], loaded: books });
    expect((await run.prove()).coverage.limits).toEqual([]);
  },
);

const casesOf = (byKind) =>
  Object.entries(byKind).flatMap(([kind, some]) =>
    some.map(([right, wrong, names]) => ({ kind, right, wrong, names, ...pick(random, ends) })),
  );

const loadWrong = async ({ right, wrong, from, to = targets[0] }) => {
  expect(correctMapping).toContain(right);
  const result = await load({ from, to }, correctMapping.replace(right, wrong));
  // A plan that is refused outright would show nothing about the accounting.
  expect(result.stops).not.toContain('probe failed');
  return result;
};

test.each(casesOf(mistakes))('a wrong $kind stops the run or limits its proof: $wrong', async (mistake) => {
  const { stops, loaded, reconciliation } = await loadWrong(mistake);
  const limits = reconciliation.limits.map(({ evidence }) => evidence);
  if (loaded[0] !== books[0]) expect([...stops, ...limits].join()).toContain(mistake.names);
});

test.each(casesOf(statedMistakes))('a wrong $kind leads the summary: $wrong', async (mistake) => {
  const { leading, loaded } = await loadWrong(mistake);
  if (loaded[0] !== books[0]) expect(leading[0]).toContain(mistake.names);
});

test.each(sources)('a total whose query fails in $kind stops the run', async (from) => {
  const total = `{ id: books, title: { zh: 总账, en: Ledger }, source: { from: v_ledger, groupBy: [], sum: [fclosing] },
    target: { table: receivables, column: owed } }`;
  const { stops } = await loadWrong({ right: 'totals: []', wrong: `totals: [${total}]`, from });
  expect(stops).toEqual([
    'verifyInvariants inconclusive',
    expect.stringContaining('"books" could not be measured'),
  ]);
});
