import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { Hono } from 'hono';
import { expect, test } from 'vitest';
import { localeOf, surfaceOf, translateFindings } from './language.ts';
import { problemResponse } from './problem.ts';

const app = new Hono().get('/', (c) => c.text(localeOf(c)));

test.each([
  ['zh-CN', 'zh-CN'],
  ['zh', 'zh-CN'],
  ['ZH-hans-CN', 'zh-CN'],
  ['zh-TW, en;q=0.9', 'zh-CN'],
  ['de, zh;q=0.8, en;q=0.7', 'zh-CN'],
  ['zh;q=0.5, en-GB', 'en'],
  ['zh;q=0', 'en'],
  ['zha, fr', 'en'],
  ['*', 'en'],
  [';;q=x,', 'en'],
  ['', 'en'],
])('Accept-Language "%s" is answered in %s', async (header, locale) => {
  const response = await app.request('/', { headers: { 'Accept-Language': header } });
  expect(await response.text()).toBe(locale);
});

test.each([
  ['en', 'Store it with `perennial secret put OLD`.'],
  ['en-x-console', 'Store it under Administration > Secrets.'],
  ['zh-CN', 'perennial secret put OLD'],
  ['zh-CN-x-console', '请在“系统管理 > 凭据”中保存。'],
])('with Accept-Language "%s", errors and findings say "%s"', async (header, remedy) => {
  const text = msg('source.noSecret', { key: 'OLD' });
  const routes = new Hono()
    .get('/error', (c) => problemResponse(notFound(text), 'r', localeOf(c), surfaceOf(c)))
    .get('/run', translateFindings, (c) => c.json({ blockers: [{ reason: text.message }] }));
  const get = async (path: string): Promise<unknown> =>
    (await routes.request(path, { headers: { 'Accept-Language': header } })).json();
  expect(await get('/error')).toMatchObject({ detail: expect.stringContaining(remedy) });
  expect(await get('/run')).toEqual({ blockers: [{ reason: expect.stringContaining(remedy) }] });
});
