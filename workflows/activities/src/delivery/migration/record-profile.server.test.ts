import { CopyWorld } from '@perennial/connectors/database/testing/copy-world';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { migrationSteps } from './create.ts';
import { boundOf } from './record-profile.ts';
import { asActivity } from './testing/as-activity.ts';

const tables = { maker: ['id', 'name'], item: ['id', 'maker', 'price', 'made', 'note'] };
const plan: Plan = {
  version: 1,
  name: 'shop',
  site: 's',
  approvals: { load: 'change', goNoGo: 'change' },
  source: { kind: 'postgres', connection: 'secret:OLD' },
  target: { kind: 'postgres', connection: 'secret:NEW' },
  tables: Object.entries(tables).map(([name, columns]) => ({
    name,
    from: name,
    to: name,
    columns: columns.map((column) => ({ to: column, value: { from: column } })),
  })),
  verify: { level: 'L1' },
};

let world: CopyWorld;
beforeAll(async () => {
  world = await CopyWorld.start();
}, 60_000);
afterAll(() => world.stop());

test.each([
  [4_711, 4_000, 5_000],
  [-4_711, -5_000, -4_000],
  [7, 7, 7],
  [0.3, 0, 1],
  [-0.3, -1, 0],
  [0, 0, 0],
  [1.7e308, 1e308, Number.MAX_VALUE],
])('%d lies between %d and %d', (value, from, to) => {
  expect([boundOf(value, Math.floor), boundOf(value, Math.ceil)]).toEqual([from, to]);
});

test('types, NULLs, ranges, control characters and orphans of the source are noted, and no value of a row', async () => {
  const ddl = `CREATE TABLE maker (id int PRIMARY KEY, name text);
    CREATE TABLE item (id int PRIMARY KEY, maker int, price numeric(12,2), made date, note text)`;
  await world.legacy.query(`${ddl}; INSERT INTO maker VALUES (1, 'Wang Xiaoming');
    INSERT INTO item VALUES (1, 1, 9.5, '1987-04-03', 'secret'), (2, 8, 10123.45, '2026-02-11', E'a\\x01'), (3, 9, NULL, NULL, '')`);
  await world.target.query(`${ddl}; ALTER TABLE item ADD FOREIGN KEY (maker) REFERENCES maker`);
  const noted: Measured[] = [];
  const elsewhere = () => Promise.reject(new Error('nobody seals a report here'));
  const { profile } = migrationSteps({
    planOf: async () => plan,
    reports: {
      note: async (_tenant, _no, measured) => void noted.push(...measured),
      measured: elsewhere,
      sources: elsewhere,
      seal: elsewhere,
    },
    resolveSecret: async (name) => (name === 'secret:OLD' ? world.urls.source : world.urls.target),
  });
  const answer = await asActivity(() => profile({ tenant: 'demo', no: 'M-1', planHash: 'a'.repeat(64) }));
  expect(answer).toMatchObject({ verdict: 'passed', counts: { read: 4, orphans: 2 } });
  const item = noted.find(({ table }) => table === 'item');
  expect(item).toMatchObject({
    load: 'source',
    part: 'profile',
    profile: { rows: 3, repeatedKeys: 0, orphans: 2 },
  });
  const clean = { nulls: 0, empty: 0, undecodable: 0, control: 0 };
  expect(item?.profile?.columns).toEqual([
    { ...clean, column: 'id', type: 'integer', longest: 1, range: [1, 3] },
    { ...clean, column: 'maker', type: 'integer', longest: 1, range: [1, 9] },
    { ...clean, column: 'price', type: 'numeric(12,2)', nulls: 1, longest: 8, range: [9, 20_000] },
    { ...clean, column: 'made', type: 'date', nulls: 1, longest: 10, range: [1987, 2026] },
    { ...clean, column: 'note', type: 'text', empty: 1, control: 1, longest: 6 },
  ]);
  expect(JSON.stringify(noted)).not.toMatch(/Wang|secret|04-03|10123/);
});
