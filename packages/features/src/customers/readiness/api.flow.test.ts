import { readFileSync } from 'node:fs';
import { standardContract } from '@perennial/domain/contracts/contract/standard';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openReasons, type ReasonsWorld } from '../../testing/reasons/world.ts';

let r: ReasonsWorld;
beforeAll(async () => {
  r = await openReasons();
});
afterAll(() => r.close());

const call = async (method, path, body?) => {
  const { status, json } = await r.world.as(undefined, method, `/v1/${path}`, {
    ...(typeof body === 'string' ? { raw: body, type: 'application/yaml' } : body && { body }),
    headers: { 'authorization': `Bearer ${r.secretOf('lei')}`, 'x-reason': 'test' },
  });
  expect(status, JSON.stringify(json)).toBeLessThan(300);
  return json;
};
const putSite = (row) =>
  call('PUT', 'registers/sites', {
    rows: [{ id: 'plant', name: 'Plant', customer: 'kangda', ...row }],
    reason: 'test',
  });
const read = () => call('GET', 'customers/kangda/readiness');
const missingFor = async (service) =>
  (await read()).gaps
    .filter((gap) => gap.services.includes(service) && gap.need !== 'signer')
    .map(({ need }) => need);

test('each gap is listed until it is closed', async () => {
  await call('PUT', 'registers/customers', { rows: [{ id: 'kangda', name: '康达' }] });
  expect(await missingFor('desk')).toEqual(['contract', 'site']);
  const from = '2026-01-01';
  const contract = standardContract({ customer: 'kangda', customerName: '康达', from, timeZone: 'UTC' });
  await call('POST', 'contracts', {
    ...contract,
    to: '2030-12-31',
    services: { ...contract.services, migration: { included: false } },
  });
  await putSite({});
  expect((await read()).services).not.toContain('migration');
  // Another customer's owner does not count.
  expect((await read()).gaps).toContainEqual({
    need: 'signer',
    role: 'customer-owner',
    services: ['drill', 'security-review', 'customization', 'upgrade', 'reports'],
  });
  expect(await missingFor('desk')).toEqual([]);
  expect(await missingFor('monitoring')).toEqual(['monitor']);
  expect(await missingFor('dashboards')).toEqual(['connection', 'mapping']);
  expect(await missingFor('security-review')).toEqual(['connection', 'securityPolicy']);
  expect(await missingFor('drill')).toEqual(['target', 'backupPolicy']);
  expect(await missingFor('upgrade')).toEqual(['target', 'product', 'window', 'staging']);

  const connected = {
    readOnlyConnection: 'secret:READ',
    target: { kind: 'script', folder: '/srv/erp' },
    installed: [{ product: 'mes', version: '8.1' }],
    maintenance: { weekly: [{ days: ['sat'], from: '20:00', to: '24:00' }] },
  };
  await putSite(connected);
  await putSite({ ...connected, id: 'trial', staging: true });
  await call('PUT', 'sites/plant/backup-policy', { rpo: '24h', rto: '4h' });
  expect(await missingFor('drill')).toEqual(['drillSettings']);
  expect(await missingFor('upgrade')).toEqual(['commands', 'commands', 'release']);
  expect(await call('GET', 'sites/trial/readiness')).toMatchObject({ services: ['upgrade'] });

  const example = readFileSync(new URL('../../../../cli/examples/product.yaml', import.meta.url), 'utf8');
  await call('POST', 'products', example.replace('product: erp', 'product: mes'));
  await call('POST', 'releases', {
    product: 'mes',
    version: 'V8.2 SP1',
    kind: 'feature',
    from: '*',
    title: { zh: '批次' },
    notes: { zh: '批次' },
  });
  await call('PUT', 'sites/plant/security-policy', {});
  await call('PUT', 'sites/plant/backup-policy', {
    rpo: '24h',
    rto: '4h',
    drill: { scratch: '/srv/drills' },
    reason: 'test',
  });
  const querying = ['monitoring', 'health-check', 'security-review', 'dashboards'];
  for (const service of [...querying, 'upgrade']) expect(await missingFor(service), service).toEqual([]);
  expect(await missingFor('drill')).toEqual(['checksUnsigned']);
  await call('POST', 'sites/plant/check-sets');
  expect(await missingFor('drill')).toEqual(['checksPending']);

  await putSite({ ...connected, checkAgent: 'plant' });
  expect(await missingFor('health-check')).toContain('healthPlan');
  await call('PUT', `health-check-plans/${contract.id}`, {});
  for (const service of querying)
    expect(await missingFor(service), service).toEqual(['agent', 'checksUnsigned']);
});
