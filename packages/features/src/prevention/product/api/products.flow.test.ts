import { readFileSync } from 'node:fs';
import { fleetPlan } from '@perennial/testkit/flow/fleet';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openReasons, type ReasonsWorld } from '../../../testing/reasons/world.ts';
import { wantedChecks } from '../../check-set/actions/propose.ts';

const example = readFileSync(new URL('../../../../../cli/examples/product.yaml', import.meta.url), 'utf8');

let r: ReasonsWorld;
beforeAll(async () => {
  r = await openReasons();
});
afterAll(() => r.close());

const call = (method, path, body?, by = 'lei') =>
  r.world.as(undefined, method, `/v1/${path}`, {
    ...(typeof body === 'string' ? { raw: body, type: 'application/yaml' } : body && { body }),
    headers: { 'authorization': `Bearer ${r.secretOf(by)}`, 'x-reason': 'test' },
  });
const fileOf = (product) => example.replace('product: erp', `product: ${product}`);
const apply = async (text, query = '') => (await call('POST', `products${query}`, text)).json;

test.each([
  ['  stop: systemctl', '  stopp: systemctl', 'stopp:', /stop/],
  ['engine: postgresql', 'engine: oracle', 'oracle', /postgresql/],
  ['engine: postgresql', '', 'metrics:', /engine/],
  ['[attachments]', '[../other]', '../other', /\.\./],
  ['timeoutMs: 1h', 'timeoutMs: soon', 'soon', /./],
  ['cat current/VERSION', 'if true; then cat VERSION', 'if true', /syntax error/],
  ['dependsOn: [database]', 'dependsOn: [db]', '[db]', /db/],
  ['id: web', 'id: database # again', '# again', /database/],
  ['  install:', '  backup: ./backup\n  install:', './backup', /restoreCheck/],
  ['invariants:', 'checks:', 'id: stock', /expect/],
  ['AND :to', 'AND :to; DELETE FROM stock', 'sql: |', /statement|query/i],
])('%s as %j is refused with its line and cause', async (right, wrong, marker, cause) => {
  const text = fileOf('wrong').replace(right, wrong);
  const line = text.split('\n').findIndex((one) => one.includes(marker)) + 1;
  expect((await apply(text)).errors).toContainEqual(
    expect.objectContaining({ line, message: expect.stringMatching(cause) }),
  );
  expect((await call('GET', 'products/wrong')).status).toBe(404);
});

test('every version is kept; a comment or a dry run makes none', async () => {
  const first = fileOf('versioned');
  const second = first.replace('name: ERP', 'name: ERP 2');
  expect(await apply(first)).toMatchObject({ version: 1, change: 'created' });
  expect(await apply(`# note\n${first}`)).toMatchObject({ version: 1, change: 'unchanged' });
  expect(await apply(second, '?dryRun=true')).toMatchObject({ version: 2, dryRun: true });
  expect(await apply(second)).toMatchObject({ version: 2, change: 'updated' });
  expect((await call('GET', 'products/versioned')).json.text).toBe(second);
  expect((await call('GET', 'products/versioned?version=1')).json.text).toBe(first);
  expect((await call('GET', 'products/versioned?version=3')).status).toBe(404);
});

test('a site takes its monitors, checklist, accounts and metrics from its product, and keeps its own monitors', async () => {
  const { store, scopeOf } = r.world;
  const put = (installed) =>
    call('PUT', 'registers/sites', {
      rows: [{ id: 'plant', name: 'Plant', customer: 'acme', checkAgent: 'plant', installed }],
      reason: 'test',
    });
  const monitors = async () =>
    (await call('GET', 'monitors?site=plant')).json.items.map(({ settings }) => settings.name).sort();
  await apply(fileOf('watched'));
  await put([{ product: 'watched', version: '1.0.0' }]);
  expect(await monitors()).toEqual(['Database', 'ERP']);
  const site = await store.registers.get(scopeOf('lead'), 'sites', 'plant');
  const toSign = JSON.stringify(await wantedChecks(store, scopeOf('lead'), site));
  for (const part of ['FROM jobs', 'FROM users', 'FROM order_lines', 'cat current/VERSION'])
    expect(toSign).toContain(part);
  expect(toSign).not.toContain('systemctl');

  await call('PUT', 'sites/plant/monitors/web', { name: 'Own', probe: { how: 'http', url: 'site:/own' } });
  await apply(fileOf('watched').replace('name: Database', 'name: DB'));
  expect(await monitors()).toEqual(['DB', 'Own']);
  const { warnings } = await apply(
    fileOf('watched').replace('name: Database', 'name: X, module: unheard-of'),
  );
  expect(warnings).toMatchObject([{ message: expect.stringMatching(/plant.*unheard-of/) }]);
  await put([]);
  expect(await monitors()).toEqual(['Own']);
});

test('an opened plan keeps the commands of its product version until it is replanned', async () => {
  const { recipe: _, ...plan } = fleetPlan({ version: 2 });
  const file = fileOf(plan.release.product)
    .replace(/^engine.*/m, '')
    .replace(/^monitors:.*/ms, `checks: ${JSON.stringify(plan.checks)}`);
  await apply(file);
  const { no, planHash, errors } = (await call('POST', 'upgrades', { plan }, 'ann')).json;
  expect(errors).toBeUndefined();
  const stored = async () => (await call('GET', `upgrades/${no}/plan`)).json;
  await apply(file.replace('cat current/VERSION', 'erp --version'));
  expect(await stored()).toMatchObject({
    hash: planHash,
    plan: { recipe: { version: { run: 'cat current/VERSION' } } },
  });
  const checked = (await call('POST', 'upgrades/check', { plan }, 'ann')).json;
  expect(checked.planHash).not.toBe(planHash);
  await call('POST', `upgrades/${no}/replan`, { plan }, 'ann');
  expect(await stored()).toMatchObject({
    hash: checked.planHash,
    plan: { recipe: { version: { run: 'erp --version' } } },
  });
});
