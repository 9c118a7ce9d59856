import { afterAll, expect, test } from 'vitest';
import { aBody } from '../../../testing/tenant.ts';
import { openWorld } from '../../../testing/world.ts';

const world = await openWorld();
afterAll(() => world.close());

test('a release names only existing tickets, and a customer sees only its own', async () => {
  const open = async (by, site) =>
    (await world.as(by, 'POST', '/v1/tickets', { body: aBody({ site }) })).json.no;
  const [acme, bohai] = [await open('acme', 'acme-shanghai'), await open('bohai', 'bohai-tianjin')];
  const release = { product: 'erp', version: '2.0.0', kind: 'feature', title: 't', notes: 'n', from: '*' };
  const add = async (fixes) =>
    (await world.as('lead', 'POST', '/v1/releases', { body: { ...release, fixes } })).json;
  expect((await add(['T-7', acme, 'T-8'])).detail).toMatch(/T-7.*T-8/);
  expect((await add([acme.toLowerCase(), bohai.slice(2)])).fixes).toEqual([acme, bohai]);
  expect((await world.as('acme', 'GET', '/v1/releases/erp@2.0.0')).json.fixes).toEqual([acme]);
  expect((await world.as('acme', 'GET', '/v1/releases')).text).not.toContain(bohai);
});
