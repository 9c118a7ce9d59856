/**
 * `format-9.jsonl` holds the rows that commit ac9769dc0 wrote up to 15 December 2026, and the responses that it gave then.
 * A contract is billed monthly from 31 August, with tax, a credit, a reversal and a signed statement for October. It is
 * overpaid, beside the debt of an ended one.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { withClient } from '@perennial/store/core/bulk-client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openSigners } from '../../../testing/signers.ts';

const lines = readFileSync(`${import.meta.dirname}/../testing/format-9.jsonl`, 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));
const { responses, rows } = Object.groupBy(lines, ([name]) => (name.startsWith('/') ? 'responses' : 'rows'));

let t: Awaited<ReturnType<typeof openSigners>>;
beforeAll(async () => {
  t = await openSigners();
  t.world.clock.now = Date.parse('2026-12-15T12:00+08:00');
  await withClient(t.world.uri, async (client) => {
    for (const [name, row] of rows)
      await client.db().collection(name).replaceOne({ _id: row._id }, row, { upsert: true });
  });
  await t.world.store.ensureIndexes();
});
afterAll(() => t.close());

const get = async (path) => (await t.say('lei', 'GET', path)).json;

test.each(responses)('%s keeps its figures', async (path, before) => {
  expect(await get(path)).toMatchObject(before);
});

test('the signed statement has the hash that its signature covers', async () => {
  const { text, state } = await t.world.store.accounts.read(t.world.scopeOf('lead'), { no: 'ST-1001' });
  const [, signature] = rows.find(([name]) => name === 'signatures');
  expect(state).toBe('confirmed');
  expect(JSON.stringify(signature)).toContain(createHash('sha256').update(text).digest('hex'));
});

test('posted instalments keep their days, and later ones fall on the month’s last', async () => {
  t.world.clock.now = Date.parse('2027-03-02');
  const { items } = await get('/v1/customers/acme/ledger');
  expect(
    items
      .filter(({ contract, kind }) => contract === 'monthly' && kind === 'fee')
      .map(({ date }) => date.slice(5))
      .join(' '),
  ).toBe('08-31 10-01 10-31 12-01 12-31 01-31 02-28');
});
