import { expect, test } from 'vitest';
import { checkPlan } from '../check/check.ts';
import type { Plan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { aPlan, facts, fresh, itemPlan, legacy } from '../testing/a-migration.ts';
import { downtimeFindings, downtimeOf } from './downtime.ts';
import { copiedBefore } from './estimate.ts';
import { planSummary } from './summary.ts';

const summary = (plan: Plan = aPlan(), source: SchemaInfo = legacy(), target: SchemaInfo = fresh()) =>
  planSummary(plan, source, target, checkPlan(plan, source, target, facts()));

const sized = (rows: number): SchemaInfo => ({
  ...legacy(),
  tables: legacy().tables.map((one) => ({ ...one, rows })),
});

test('it says what is read, what is written and in which order', () => {
  const { tables, waves, findings } = summary();
  expect(tables[0]).toMatchObject({
    name: 'items',
    from: 't_item',
    to: ['item', 'lot'],
    mode: 'upsert',
    key: ['fid'],
    upsertKey: ['id'],
    rows: 1_000,
    bytes: 100_000,
    lossy: [],
    rules: [],
  });
  expect(waves).toEqual([['units'], ['items']]);
  // The two infos: one table has no capture, and with `restore` post-cutover writes are only recorded.
  expect(findings).toEqual({ error: 0, warning: 0, info: 2 });
});

test('rules stand once, with their columns; lossy columns with their reason', () => {
  const trim = { id: 'trim', action: 'fix', fix: 'trim' } as const;
  const columns = itemPlan().columns.map((one) =>
    one.to === 'name' || one.to === 'unit' ? { ...one, rules: [trim], lossy: 'blanks' } : one,
  );
  const whole = { id: 'whole', action: 'warn', unless: { null: { from: 'fid' } } } as const;
  const [items] = summary({ ...aPlan(), tables: [{ ...itemPlan(), columns, rules: [whole] }] }).tables;
  expect(items?.rules).toEqual([
    { id: 'trim', action: 'fix', columns: ['item.name', 'item.unit'] },
    { id: 'whole', action: 'warn', columns: [] },
  ]);
  expect(items?.lossy).toEqual([
    { column: 'item.name', why: 'blanks' },
    { column: 'item.unit', why: 'blanks' },
  ]);
});

test('findings are counted at the table they belong to', () => {
  const { tables, findings } = summary({
    ...aPlan(),
    tables: [{ ...itemPlan(), from: 't_itm' }],
    irreversible: ['a.b'],
  });
  expect(tables[0]?.findings.error).toBe(2);
  // And the two source tables that nothing reads any more.
  expect(findings.error).toBe(5);
});

test('more rows take longer, a throttle longer still, counting alone less', () => {
  const total = (over: Partial<Plan>, rows: number) => summary({ ...aPlan(), ...over }, sized(rows)).totalMs;
  const plain = total({}, 1_000_000);
  expect(plain).toBeGreaterThan(total({}, 10_000));
  expect(total({ throttle: { rowsPerSecond: 1_000 } }, 1_000_000)).toBeGreaterThanOrEqual(2_000_000);
  expect(total({ verify: { level: 'L0' } }, 1_000_000)).toBeLessThan(plain);
  expect(
    total({ throttle: { rowsPerSecond: 1_000, hours: { from: '20:00', to: '06:00' } } }, 1_000_000),
  ).toBe(plain);
});

test('where the source has no estimate, none is made up', () => {
  const { tables, totalMs, unknown } = summary(aPlan(), sized(-1));
  expect(tables.every((one) => one.rows === undefined && one.estimateMs === undefined)).toBe(true);
  expect([totalMs, unknown]).toEqual([0, ['items', 'units']]);
});

test('a cycle is named, and broken for the order', () => {
  const target = fresh();
  const unit = target.tables.find((one) => one.name === 'unit');
  unit?.foreignKeys.push({ columns: ['name'], table: 'item', references: ['id'] });
  expect(summary(aPlan(), legacy(), target)).toMatchObject({
    waves: [['items'], ['units']],
    cycle: ['items', 'units', 'items'],
  });
});

test('the old system stands still longer the more of it is read again, and that is warned of where the plan gives less time', () => {
  const cutover = { checklist: [], freezeMs: 60_000 };
  const followed = { ...aPlan(), cutover, tables: [{ ...itemPlan(), delta: { by: 'log' } as const }] };
  const unfollowed = { ...followed, tables: [{ ...itemPlan(), delta: { by: 'none' } as const }] };
  const ms = (plan: Plan, rows: number) => downtimeOf(plan, sized(rows))?.ms ?? 0;
  expect(ms(followed, 20_000_000)).toBeLessThan(60_000);
  expect(downtimeFindings(followed, sized(20_000_000))).toEqual([]);
  expect(ms(unfollowed, 20_000_000)).toBeGreaterThan(2 * 60_000);
  expect(downtimeFindings(unfollowed, sized(20_000_000))).toMatchObject([
    {
      level: 'warning',
      path: '/cutover/freezeMs',
      message: expect.stringMatching(
        /The cutover takes about 3 min, but the source is unfrozen after 60 s\./,
      ),
      remedy: expect.stringContaining('for items'),
    },
  ]);
  // A rehearsal has shown that the machines of the site take ten times as long.
  const run = (read: number) => ({ tables: [{ read, startedAt: 0, endedAt: read / 8 }] });
  const slow = copiedBefore([run(500), run(1_000_000)]);
  expect(downtimeFindings(followed, sized(20_000_000), slow)).toHaveLength(1);
  expect(downtimeOf({ ...aPlan(), cutover }, sized(-1))?.unknown).toEqual(['items', 'units']);
});
