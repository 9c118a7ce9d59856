import { fleetPlan } from '@perennial/testkit/flow/fleet';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openWorld, type World } from '../../testing/world.ts';

let world: World;
beforeAll(async () => {
  world = await openWorld();
});
afterAll(() => world.close());

const yaml = (over = '') => `product: erp
version: "1.3.0"
kind: feature
title: { zh: 批次追溯, en: Lot tracing }
notes: { zh: 说明, en: Notes }
from: ">=1.0.0 <1.3.0"
${over}`;
const add = (raw: string) => world.as('lead', 'POST', '/v1/releases', { raw, type: 'application/yaml' });

test('every fault of a file comes at once, with its line', async () => {
  const { status, json } = await add(yaml('form: x\ntraining: [a, a]\n').replace('"1.3.0"', '1.3'));
  expect(status).toBe(422);
  expect(json.errors).toMatchObject([
    { path: '/version', line: 2 },
    { path: '/form', line: 7 },
    { path: '/training/1', line: 8 },
  ]);
  expect((await world.as('lead', 'GET', '/v1/releases')).json.items).toEqual([]);
});

test('a release is entered, read by customers, held against sites, and withdrawn', async () => {
  expect((await add(yaml())).status).toBe(201);
  expect((await add(yaml())).status).toBe(200);
  expect((await world.as('acme', 'GET', '/v1/releases/erp@1.3.0')).json).toMatchObject({ state: 'released' });
  const check = (site: string) =>
    world.as('agent', 'GET', `/v1/releases/erp@1.3.0/compatibility?site=${site}`);
  expect((await check('acme-shanghai')).json.items).toMatchObject([
    {
      compatible: false,
      findings: [
        { code: 'installed', remedy: 'Enter what is installed at the site.' },
        { code: 'interface', level: 'warning' },
      ],
    },
  ]);
  expect((await check('nowhere')).status).toBe(404);
  const withdrawn = await world.as('lead', 'POST', '/v1/releases/erp@1.3.0/withdraw', {
    body: { reason: 'loses lots' },
  });
  expect(withdrawn.json).toMatchObject({ state: 'withdrawn' });
  expect((await world.as('lead', 'GET', '/v1/releases?state=released')).json.items).toEqual([]);
});

test('an SBOM is read when a release comes with it, and tells what differs from the release before', async () => {
  const upload = async (document: unknown): Promise<string> => {
    const raw = JSON.stringify(document);
    const { json } = await world.as('lead', 'POST', '/v1/attachments', {
      raw,
      type: 'application/octet-stream',
    });
    return json.sha256;
  };
  const addWith = async (version: string, document: unknown) => {
    const raw = yaml().replace('erp', 'lims').replace('1.3.0', version);
    const path = `/v1/releases?sbom=${await upload(document)}`;
    return world.as('lead', 'POST', path, { raw, type: 'application/yaml' });
  };
  const sbom = (...components: object[]) => ({ bomFormat: 'CycloneDX', specVersion: '1.6', components });
  expect((await addWith('1.0.0', { name: 'lims' })).json.errors).toMatchObject([
    { path: '/sbom', code: 'sbom' },
  ]);
  const first = await addWith('1.0.0', sbom({ name: 'openssl', version: '3.5.0' }));
  expect(first.json).toMatchObject({ sbom: { format: 'cyclonedx', specVersion: '1.6', components: 1 } });
  await addWith('1.1.0', sbom({ name: 'openssl', version: '3.5.4' }, { name: 'zlib', version: '1.3' }));
  const components = {
    since: '1.0.0',
    added: [{ name: 'zlib', version: '1.3' }],
    removed: [],
    updated: [{ name: 'openssl', from: '3.5.0', to: '3.5.4' }],
  };
  expect((await world.as('acme', 'GET', '/v1/releases/lims@1.1.0')).json).toMatchObject({ components });
  const plan = fleetPlan({ release: { product: 'lims', version: '1.1.0' } });
  expect((await world.as('lead', 'POST', '/v1/upgrades/check', { body: { plan } })).json).toMatchObject({
    components,
  });
});

test('releases that wait for each other are refused at the line of their needs', async () => {
  const of = (product: string, needs: string) =>
    yaml(`dependsOn: [{ product: ${needs}, range: "*" }]\n`).replace('erp', product);
  expect((await add(of('a', 'b'))).status).toBe(201);
  expect((await add(of('b', 'a'))).json.errors).toMatchObject([
    { path: '/dependsOn', code: 'cycle', line: 7, message: expect.stringContaining('b@1.3.0 → a@1.3.0') },
  ]);
});

test('windows and freezes of a site are shown by its own clock', async () => {
  const site = {
    id: 'acme-wuxi',
    name: 'Wuxi',
    customer: 'acme',
    maintenance: { weekly: [{ days: ['fri'], from: '22:00', to: '02:00' }] },
  };
  const put = (name: string, row: object) =>
    world.as('lead', 'PUT', `/v1/registers/${name}`, { body: { rows: [row] } });
  expect((await put('sites', site)).status).toBe(200);
  const when = { kind: 'span', from: '2026-01-10', to: '2026-01-10' };
  await put('freezes', { id: 'stock', name: { zh: '盘点', en: 'Stocktaking' }, when, site: 'acme-wuxi' });
  const { json } = await world.as('acme', 'GET', '/v1/sites/acme-wuxi/windows?days=7');
  expect(json).toMatchObject({
    windows: [
      { from: '2026-01-09T22:00:00.000+08:00', to: '2026-01-10T00:00:00.000+08:00', endsWith: 'freeze' },
    ],
    freezes: [{ freeze: 'stock', name: { en: 'Stocktaking' } }],
  });
  const changes = await world.as('lead', 'DELETE', '/v1/registers/changes/c-1?reason=r');
  expect([changes.status, changes.json.code]).toEqual([409, 'register.conflict']);
});
