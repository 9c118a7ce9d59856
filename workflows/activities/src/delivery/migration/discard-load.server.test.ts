/** Which loaded rows an abort saves, after the source has changed. */
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { aPostgres, draftedRun } from './testing/target-world.ts';

let postgres: TestPostgres;
beforeAll(async () => {
  postgres = await startPostgres();
});
afterAll(() => postgres.stop());

const source = `
  CREATE TABLE item (id int PRIMARY KEY, name text, price numeric(6,2), at timestamptz);
  INSERT INTO item VALUES (1, '螺栓', 1.5, '2024-01-01 10:00+08'), (2, 'nut', NULL, NULL);
  CREATE TABLE log (name text);
  INSERT INTO log VALUES ('in'), ('in')`;

const saved = `SELECT content->>'name' FROM perennial.discarded_row ORDER BY content->>'name' COLLATE "C"`;
const items = ['nut', '螺栓'];

test.each([
  ['SELECT 1', []],
  ["INSERT INTO item VALUES (3); INSERT INTO log VALUES ('out')", []],
  ['DELETE FROM item WHERE id = 2', items],
  ['DELETE FROM item WHERE id = 2; INSERT INTO item VALUES (3), (4)', items],
  ["DELETE FROM item WHERE id = 2; INSERT INTO item VALUES (2, 'washer')", items],
  ["DELETE FROM log; INSERT INTO log VALUES ('in'), ('out'), ('out')", ['in', 'in']],
  ['DROP TABLE item', ['in', 'in', ...items]],
])('after "%s", an abort saves %j', async (change, expected) => {
  const [from, to] = [await aPostgres(postgres, source), await aPostgres(postgres)];
  const run = await draftedRun(from, to);
  expect([...(await run.load()), ...(await run.step('stopDelta'))]).toEqual([]);
  await from.sql(change);
  expect(await run.step('discardLoad')).toEqual([]);
  expect(await to.sql(saved)).toEqual(expected);
});

test('a row that was entered in the target is saved without the rest of its table', async () => {
  const [from, to] = [await aPostgres(postgres, source), await aPostgres(postgres)];
  const run = await draftedRun(from, to);
  expect(await run.load()).toEqual([]);
  await to.sql("INSERT INTO item VALUES (9, 'typed in')");
  expect(await run.step('stopDelta', 'discardLoad')).toEqual([]);
  expect(await to.sql(saved)).toEqual(['typed in']);
});
