import type { LaterWrite } from '@perennial/domain/delivery/migration/job/rules';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type MigrationWorld, openMigrationWorld } from '../../../testing/migration-world.ts';

let m: MigrationWorld;
let no = '';
beforeAll(async () => {
  m = await openMigrationWorld();
  no = await m.started();
});
afterAll(() => m.close());

const write: LaterWrite = {
  table: 'items',
  state: 'held',
  notedAt: '2026-01-05T01:00:00.000Z',
  key: { id: '7' },
  reasons: [{ rule: 'target.22001', column: 'name', message: 'too long' }],
  row: { id: '7', name: 'a name that is too long' },
};
const list = (query = '') => m.say('ann', 'GET', `/v1/migrations/${no}/later-writes${query}`);

test('what stayed in the new system comes with its reason, page by page', async () => {
  const next = { table: 'a/b', key: ['7', '"x"'] };
  m.flow.answers({ 'list-later-writes': { ok: { writes: [write], next } } });
  const first = await list('?limit=1&table=items');
  expect([first.status, first.json.items]).toEqual([200, [write]]);
  expect(m.flow.asked.at(-1)?.question).toMatchObject({
    kind: 'list-later-writes',
    asks: { no, query: { table: 'items', limit: 1 } },
  });
  m.flow.answers({ 'list-later-writes': { ok: { writes: [] } } });
  const rest = await list(`?state=carried&cursor=${first.json.nextCursor}`);
  expect(rest.json).toEqual({ items: [] });
  expect(m.flow.asked.at(-1)?.question).toMatchObject({
    asks: { query: { state: 'carried', after: next } },
  });
});

test.each(['?limit=0', '?state=open', '?cursor=xx', '?cursor=IngiCg', '?tables=a'])(
  'the query %s is refused',
  async (query) => {
    expect((await list(query)).status).toBe(422);
  },
);
