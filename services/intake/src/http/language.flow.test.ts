import { aBody } from '@perennial/features/testing/tenant';
import { openWorld, type World } from '@perennial/features/testing/world';
import { afterAll, beforeAll, expect, test } from 'vitest';

let world: World;
beforeAll(async () => {
  world = await openWorld();
});
afterAll(() => world.close());

const headers = { 'accept-language': 'zh-TW, en;q=0.8' };

/** Commands and field names stand in backticks; three words in a row anywhere else are English prose. */
const isChinese = (text: string): boolean =>
  /\p{sc=Han}/u.test(text) && !/[a-z]+ [a-z]+ [a-z]+/.test(text.replaceAll(/`[^`]*`/g, ''));

test('an unknown ticket is reported in the language of the caller, in English by default', async () => {
  const byCode = { code: 'notFound', messageCode: 'ticket.notFound', messageParams: { no: 'T-9999' } };
  const chinese = await world.as('agent', 'GET', '/v1/tickets/T-9999', { headers });
  expect(chinese.json).toMatchObject({ ...byCode, title: '未找到', detail: '工单 T-9999 不存在。' });
  expect(chinese.headers.get('Content-Language')).toBe('zh-CN');
  expect(chinese.headers.get('Vary')).toContain('Accept-Language');
  const english = await world.as('agent', 'GET', '/v1/tickets/T-9999');
  expect(english.json).toMatchObject({ ...byCode, detail: 'Ticket T-9999 does not exist.' });
  expect(isChinese(english.json.detail)).toBe(false);
  expect(isChinese('工单 does not exist')).toBe(false);
});

test.each([
  [undefined, [401]],
  ['lead', [403, 404, 422]],
  ['otherAdministrator', [403, 404, 422]],
] as const)(
  'no route answers a bad request in English when Chinese is asked for (caller: %s)',
  async (caller, expected) => {
    const routes = world.app.routes.filter(({ method, path }) => method !== 'ALL' && path.startsWith('/v1/'));
    const statuses = new Set<number>();
    const english = new Set<string>();
    for (const line of new Set(routes.map(({ method, path }) => `${method} ${path}`))) {
      const [method = '', path = ''] = line.replaceAll(/:\w+(\{[^}]*\})?/g, 'x-9').split(' ');
      const call = method === 'GET' ? { headers } : { headers, body: { unknown: 1 } };
      const { status, json } = await world.as(caller, method, path, call);
      if (status < 400) continue;
      statuses.add(status);
      const faults: { message: string }[] = json.errors ?? [];
      for (const text of [json.title, json.detail, ...faults.map(({ message }) => message)])
        if (!isChinese(text)) english.add(`${line}: ${text}`);
    }
    expect([...english]).toEqual([]);
    expect([...statuses]).toEqual(expect.arrayContaining([...expected]));
  },
);

test('a retry in another language is the same request, and a conflict is translated', async () => {
  const open = (title: string, extra = {}) =>
    world.as('agent', 'POST', '/v1/tickets', { body: aBody({ title }), key: 'language', ...extra });
  const first = await open('the load has not ended');
  const again = await open('the load has not ended', { headers });
  expect(again.json).toMatchObject({ no: first.json.no, title: 'the load has not ended' });
  const conflict = await open('another title', { headers });
  expect([conflict.status, isChinese(conflict.json.detail)]).toEqual([409, true]);
});
