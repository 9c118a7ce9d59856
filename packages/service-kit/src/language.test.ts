import { Hono } from 'hono';
import { expect, test } from 'vitest';
import { localeOf } from './language.ts';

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
