import { type ApiDouble, apiDouble } from '@perennial/cli/testing/api-double';
import { terminal } from '@perennial/cli/testing/terminal';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { regulationBody } from '../model.ts';

let api: ApiDouble;
const cli = terminal();
const perennial = (...argv: string[]) =>
  cli('--intake', api.url, '--key', 'pk_test', '--lang', 'en', ...argv);
beforeAll(async () => {
  api = await apiDouble();
});
afterAll(() => api.close());

test('add sends what the API takes', async () => {
  api.reply({
    status: 201,
    body: { id: 'udi-3', dueAt: 'x', changes: [{ customer: 'acme', no: 'C-1001' }] },
  });
  const { out } = await perennial(
    'regulation',
    'add',
    '--id',
    'udi-3',
    '--zh',
    '三期',
    '--en',
    'phase 3',
    '--source',
    'NMPA 117',
    '--in-force',
    '2026-06-01',
    '--impact',
    'labels',
    '--rollback-plan',
    'the old ones',
    '--release',
    'erp@1.3.0',
    '--document',
    'manual | User manual | li.wei',
    '--reader',
    'ann',
  );
  const sent: unknown = JSON.parse(api.seen[0]?.body ?? '');
  expect(regulationBody.parse(sent)).toMatchObject({
    title: { zh: '三期', en: 'phase 3' },
    change: { risk: 'normal', impact: 'labels' },
    release: { product: 'erp', version: '1.3.0' },
    documents: [{ id: 'manual', title: 'User manual', owner: 'li.wei' }],
    readers: ['ann'],
  });
  expect(out).toContain('C-1001 acme');
});

test('trace is a line for each site, document and reader', async () => {
  api.reply({
    body: {
      id: 'udi-3',
      title: { zh: '三期', en: 'phase 3' },
      open: 2,
      reading: { course: 'regulation-udi-3' },
      clock: { dueAt: '2026-06-01T00:00:00.000+08:00', state: 'running' },
      changes: [{ customer: 'acme', no: 'C-1001' }],
      sites: [
        { site: 'acme-shanghai', customer: 'acme', change: 'closed', release: 'missing', adopted: false },
      ],
      documents: [{ id: 'manual', title: 'User manual', owner: 'li.wei', done: { at: 'x' } }],
      readers: [{ person: 'ann', read: false }],
      requirements: [],
      affected: [],
    },
  });
  const { out } = await perennial('regulation', 'trace', 'udi-3');
  expect(api.seen[0]?.path).toBe('/v1/regulations/udi-3');
  expect(out).toMatch(/acme-shanghai +C-1001 closed +missing +open/);
  expect(out).toMatch(/manual +User manual +li\.wei +done/);
  expect(out).toMatch(/ann +regulation-udi-3 +open/);
});
