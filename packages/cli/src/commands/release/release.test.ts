import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type ApiDouble, apiDouble } from '../../testing/api-double.ts';
import { terminal } from '../../testing/terminal.ts';

let api: ApiDouble;
const cli = terminal();
const perennial = (...argv: string[]) => cli('--intake', api.url, '--key', 'pk_test', ...argv);
beforeAll(async () => {
  api = await apiDouble();
});
afterAll(() => api.close());

const sent = () => api.seen.map(({ method, path }) => `${method} ${path}`);
const release = {
  product: 'erp',
  version: '1.3.0',
  kind: 'feature',
  state: 'released',
  from: '>=1.0.0',
  title: { zh: '批次追溯', en: 'Lot tracing' },
  notes: { zh: '说明', en: 'Notes' },
  platforms: [{ name: 'postgresql', range: '>=14' }],
  interfaces: [],
  dependsOn: [],
  artefacts: [],
  migrations: [],
  training: [],
  knownIssues: [],
  regulations: [],
};

test('add sends the file as it is, and shows faults by its lines', async () => {
  const file = join(tmpdir(), `release-${process.pid}.yaml`);
  await writeFile(file, 'product: erp\n');
  const errors = [{ path: '/version', code: 'missing', message: 'is missing: 1.3.0', line: 1 }];
  api.reply({ status: 422, body: { code: 'request.invalid', detail: 'no', errors } });
  const { code, err } = await perennial('release', 'add', file);
  expect(code).toBe(2);
  expect(sent()).toEqual(['POST /v1/releases']);
  expect(api.seen[0]).toMatchObject({
    body: 'product: erp\n',
    headers: { 'content-type': 'application/yaml' },
  });
  expect(err).toContain(`${file}:1 /version`);
});

test('list and show speak the reader’s language', async () => {
  api.reply({ body: { items: [release] } });
  expect((await perennial('release', 'list', '--product', 'erp', '--lang', 'zh-CN')).out).toContain(
    '批次追溯',
  );
  expect(sent()).toEqual(['GET /v1/releases?product=erp']);
  api.reply({ body: release });
  const { out } = await perennial('release', 'show', 'erp@1.3.0', '--lang', 'en');
  for (const shown of ['erp@1.3.0 Lot tracing', 'postgresql >=14', 'Notes']) expect(out).toContain(shown);
  const components = {
    since: '1.2.0',
    added: [],
    removed: [],
    updated: [{ name: 'zlib', from: '1.2', to: '1.3' }],
  };
  api.reply({ body: { ...release, components } });
  expect((await perennial('release', 'show', 'erp@1.3.0', '--lang', 'en')).out).toMatch(
    /Component changes since 1\.2\.0: zlib 1\.2 → 1\.3/,
  );
});

test('check shows each site with its findings and what to do', async () => {
  const findings = [{ level: 'error', code: 'from', message: 'has 0.9.0', remedy: 'bring it to 1.0.0' }];
  const items = [
    { site: 'acme-shanghai', compatible: false, findings },
    { site: 'acme-suzhou', compatible: true, findings: [] },
  ];
  api.reply({ body: { items } });
  const { out } = await perennial('release', 'check', 'erp@1.3.0', '--lang', 'en');
  expect(out).toMatch(/acme-shanghai +✗ +error: has 0.9.0 +bring it to 1.0.0/);
  expect(out).toMatch(/acme-suzhou +✓/);
});

test('withdraw says why', async () => {
  api.reply({ body: { ...release, state: 'withdrawn' } });
  expect((await perennial('release', 'withdraw', 'erp@1.3.0')).code).toBe(2);
  await perennial('release', 'withdraw', 'erp@1.3.0', '--reason', 'loses lots');
  expect(JSON.parse(api.seen[0]?.body ?? '')).toEqual({ reason: 'loses lots' });
});

test('a freeze is written from what was typed, and nothing else', async () => {
  api.reply({ body: { created: 1 } });
  const named = ['--zh', '月末', '--en', 'Month-end'];
  const added = await perennial(
    'freeze',
    'add',
    'month-end',
    ...named,
    '--month-end',
    'cn-office',
    '--before',
    '2',
  );
  expect(added).toMatchObject({ code: 0, out: expect.stringContaining('month-end cn-office -2') });
  expect(JSON.parse(api.seen[0]?.body ?? '')).toEqual({
    rows: [
      {
        id: 'month-end',
        name: { zh: '月末', en: 'Month-end' },
        when: { kind: 'month-end', calendar: 'cn-office', before: 2 },
      },
    ],
  });
  const both = await perennial('freeze', 'add', 'x', ...named, '--month-end', 'c', '--holidays', 'c');
  expect(both).toMatchObject({ code: 2, err: expect.stringContaining('--from and --to') });
});

test('a freeze is removed with a reason; the calendar of a site tells windows and freezes in order', async () => {
  api.reply({ body: { id: 'x', name: { zh: '盘点', en: 'Stocktaking' }, when: { kind: 'span' } } });
  await perennial('freeze', 'remove', 'x', '--reason', 'moved');
  expect(sent()).toEqual(['DELETE /v1/registers/freezes/x']);
  const at = (day: string) => `2026-01-${day}T00:00:00.000+08:00`;
  api.reply({
    body: {
      site: 'acme-wuxi',
      timeZone: 'Asia/Shanghai',
      windows: [{ from: at('11'), to: at('12') }],
      freezes: [{ from: at('10'), to: at('11'), name: { zh: '盘点', en: 'Stocktaking' } }],
    },
  });
  const { out } = await perennial('freeze', 'calendar', 'acme-wuxi', '--lang', 'en');
  expect(out).toMatch(/2026-01-10 00:00:00 .*Freeze: Stocktaking\n2026-01-11 00:00:00 .*Window/);
});
