import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { type ApiDouble, apiDouble } from '../../testing/api-double.ts';
import { anUpgrade } from '../../testing/runs.ts';
import { terminal } from '../../testing/terminal.ts';

let api: ApiDouble;
const cwd = mkdtempSync(join(tmpdir(), 'upgrade-'));
beforeAll(async () => {
  api = await apiDouble();
});
afterAll(async () => {
  rmSync(cwd, { recursive: true });
  await api.close();
});

const perennial = (...argv: string[]) =>
  terminal({ cwd })('--intake', api.url, '--key', 'pk_test', 'upgrade', ...argv);
const sent = () => api.seen.map(({ method, path }) => `${method} ${path}`);
const bodyOf = (i = 0) => JSON.parse(api.seen[i]?.body ?? 'null');
writeFileSync(join(cwd, 'plan.yaml'), stringify(aPlan()));
writeFileSync(join(cwd, 'bad.yaml'), stringify({ ...aPlan(), risk: 'none' }));

const counts = { 'total': 5, 'open': 1, 'done': 3, 'rolled-back': 1, 'skipped': 0, 'failed': 0 };
const run = anUpgrade({
  no: 'U-1001',
  title: 'erp-1.1: erp 1.1.0',
  state: 'running',
  phase: 'rollout',
  release: { product: 'erp', version: '1.1.0' },
  risk: 'normal',
  planHash: 'ab'.repeat(32),
  planVersion: 1,
  sites: counts,
  approvals: [{ no: 'U-1001.plan.1', state: 'pending' }],
  blockers: [],
  waves: [{ number: 1, name: 'canary', state: 'done', sites: counts }],
});
const finding = {
  level: 'error',
  path: '/select/sites/0',
  code: 'unknown',
  line: 12,
  message: '没有站点 acm',
  remedy: '请改为 acme',
};

test('validate tells every finding in the reader’s language and fails on errors', async () => {
  api.reply({ body: { findings: [finding], waves: [] } });
  const { code, out } = await perennial('--lang', 'zh-CN', 'validate', 'plan.yaml');
  expect([code, sent()]).toEqual([1, ['POST /v1/upgrades/check']]);
  expect(out).toContain('plan.yaml:12 /select/sites/0 错误 unknown：没有站点 acm：请改为 acme');
  const offline = await perennial('validate', '--offline', 'bad.yaml');
  expect([offline.code, offline.out]).toEqual([1, expect.stringMatching(/^bad\.yaml:\d+ \/risk /m)]);
});

test('plan shows which sites come in which wave, and how soon', async () => {
  const components = { since: '1.0.0', added: [{ name: 'zlib', version: '1.3' }], removed: [], updated: [] };
  const earliest = { firstAt: '2026-01-05T22:00:00+08:00', lastAt: '2026-01-10T22:00:00+08:00' };
  const waves = [{ number: 1, name: 'canary', sites: ['a', 'b'], earliest }];
  api.reply({ body: { findings: [], waves, components } });
  const { out } = await perennial('plan', 'plan.yaml');
  expect(out).toMatch(
    /1 +canary +2026-01-05 \S+ +2026-01-10 \S+ +a, b\nThese are the earliest.*\nComponent changes since 1\.0\.0: \+zlib 1\.3/,
  );
});

test('start opens by a plan and begins it, under one key', async () => {
  api.reply({ status: 201, body: { no: 'U-1001', findings: [] } }, { body: run });
  const { out } = await perennial('start', 'plan.yaml');
  expect(sent()).toEqual(['POST /v1/upgrades', 'POST /v1/upgrades/U-1001/start']);
  expect(new Set(api.seen.map(({ headers }) => headers['idempotency-key'])).size).toBe(1);
  expect(out).toMatch(/1 +canary +pending +3 +1/);
});

test('an upgrade is opened under its entry in the change register', async () => {
  api.reply({ status: 201, body: { no: 'U-1001', findings: [] } }, { body: run });
  await perennial('start', 'plan.yaml', '--change', 'C-1001');
  expect(bodyOf()).toEqual({ plan: stringify(aPlan()), change: 'C-1001' });
  expect((await perennial('start', 'U-1001', '--change', 'C-1001')).code).toBe(2);
});

test.each([
  [['pause', 'U-1', '--reason', 'month end'], '/v1/upgrades/U-1/pause', { reason: 'month end' }],
  [
    ['rollback', 'U-1', '--wave', '2', '--now', '--reason', 'r'],
    '/v1/upgrades/U-1/rollback',
    { wave: 2, now: true, reason: 'r' },
  ],
  [['retry', 'U-1', '--site', 'acme'], '/v1/upgrades/U-1/sites/acme/retry', {}],
  [['skip', 'U-1', '--site', 'acme', '--reason', 'r'], '/v1/upgrades/U-1/sites/acme/skip', { reason: 'r' }],
  [
    ['extend-window', 'U-1', '--site', 'acme', '--until', '+2h', '--reason', 'r'],
    '/v1/upgrades/U-1/sites/acme/extend-window',
    { until: expect.stringMatching(/Z$/), reason: 'r' },
  ],
])('%j goes where it belongs', async (argv, path, body) => {
  api.reply({ body: { ...run, steps: [] } });
  expect((await perennial(...argv)).code).toBe(0);
  expect(sent()).toEqual([`POST ${path}`]);
  expect(bodyOf()).toEqual(body);
});

test('show says what is waited for, also at its sites, and by which command it goes on', async () => {
  const stuck = { step: 'verify', finding: 'stock', reason: 'no database', waivable: true };
  const full = { step: 'pre-flight', reason: 'no space left', waivable: false };
  const atWork = [
    { site: 'acme', stage: 'verify', blockers: [stuck] },
    { site: 'bohai', stage: 'pre-flight', blockers: [full] },
  ];
  const stopped = { step: 'wave 1', finding: 'pilot', reason: 'acme: lots differ', waivable: true };
  api.reply({ body: { ...run, blockers: [stopped] } }, { body: { atWork } });
  const { out } = await perennial('show', 'U-1001');
  expect(sent()).toEqual(['GET /v1/upgrades/U-1001', 'GET /v1/upgrades/U-1001/progress']);
  const commands = out
    .split('\n')
    .flatMap((line) => /^ {4}perennial upgrade (.+?)( {3}#.*)?$/.exec(line)?.[1] ?? []);
  expect(commands).toEqual([
    'approve U-1001',
    'show U-1001 --sites',
    'retry U-1001',
    'postpone U-1001 --site SITE --until DATE',
    'accept U-1001 --finding pilot',
    'retry U-1001 --site acme',
    "accept U-1001 --site acme --finding 'stock'",
    'rollback U-1001 --site acme',
    // Nothing was done there that could be taken back.
    'retry U-1001 --site bohai',
    'skip U-1001 --site bohai',
  ]);
  expect(out).toContain('! acme: verify: no database');
});

test('show says why a step at a site does not go on', async () => {
  const heldUp = { by: 'upgrade', what: 'U-1000', since: '2026-01-05T09:00:00+08:00' };
  const site = {
    upgrade: 'U-1001',
    site: 'acme',
    state: 'running',
    stage: 'pre-flight',
    blockers: [],
    heldUp,
  };
  const window = { from: '2099-01-05T22:00:00+08:00', to: '2099-01-06T04:00:00+08:00' };
  const ahead = ['bohai', 'wuxi'].map((id) => ({ site: id, state: 'parked', blockers: [], window }));
  api.reply({ body: run }, { body: { atWork: [site, ...ahead] } });
  const { out } = await perennial('show', 'U-1001');
  expect(out).toContain('acme: waiting for U-1000');
  expect(out).toMatch(/bohai, wuxi: window opens 2099-01-05/);
  api.reply({ body: { ...site, steps: [] } });
  expect((await perennial('--lang', 'zh-CN', 'show', 'U-1001', '--site', 'acme')).out).toContain(
    '正在等待 U-1000 在该站点结束',
  );
});

const warnings = {
  planHash: 'ab'.repeat(32),
  at: '2026-01-05T09:00:00+08:00',
  total: 3,
  items: [
    {
      path: '/select/sites/0',
      code: 'customization',
      remedy: 'try it at the staging site',
      message: 'with which versions labels of acme works is not known',
    },
  ],
};

test('show lists the plan’s warnings', async () => {
  const warned = { body: { ...run, warnings } };
  api.reply(warned, { body: { atWork: [] } });
  const { out } = await perennial('show', 'U-1001');
  expect(out).toContain(
    '- with which versions labels of acme works is not known: try it at the staging site',
  );
  expect(out).toContain('… 2 more');
});

test('a site that is skipped has to be named', async () => {
  api.reply({ body: run });
  expect((await perennial('skip', 'U-1', '--reason', 'r')).code).toBe(2);
  expect(sent()).toEqual([]);
});

test('approve finds what waits for a signature, and says so where nothing does', async () => {
  const asked = ['GET /v1/upgrades/U-1001', 'GET /v1/approvals?waitingFor=me&subject=upgrade%2FU-1001'];
  const none = { body: { items: [] } };
  api.reply({ body: run }, none, { status: 403, body: { code: 'auth.forbidden', status: 403 } });
  await perennial('approve', 'U-1001');
  expect(sent()).toEqual([...asked, 'POST /v1/approvals/U-1001.plan.1/challenge']);
  api.reply({ body: { ...run, approvals: [] } }, none);
  const { code, err } = await perennial('approve', 'U-1001');
  expect([code, err]).toEqual([1, expect.stringContaining('has no pending approval')]);
});

test('of several approvals, approve takes the one that waits for this person', async () => {
  const approvals = ['plan', 'pass-freeze'].map((gate) => ({ no: `U-1001.${gate}.1`, state: 'pending' }));
  api.reply(
    { body: { ...run, approvals } },
    { body: { items: [approvals[1]] } },
    {
      status: 403,
      body: { code: 'auth.forbidden', status: 403 },
    },
  );
  await perennial('approve', 'U-1001');
  expect(sent()).toEqual([
    'GET /v1/upgrades/U-1001',
    'GET /v1/approvals?waitingFor=me&subject=upgrade%2FU-1001',
    'POST /v1/approvals/U-1001.pass-freeze.1/challenge',
  ]);
});

const report = {
  no: 'U-1001',
  title: 'erp 1.1.0',
  state: 'closed',
  planHash: 'ab',
  planVersion: 1,
  sites: counts,
  author: { name: 'Ann' },
  warnings: [warnings],
  approvals: [
    {
      no: 'U-1001.plan.1',
      state: 'executing',
      planHash: 'ab',
      signatures: [{ by: { name: '邱实' }, role: 'qa' }],
    },
  ],
  reported: [
    {
      site: 'acme',
      wave: 1,
      customer: 'acme',
      state: 'rolled-back',
      version: '1.0.0',
      downtimeMs: 9_000,
      rollback: { verdict: 'passed', reason: 'a column is missing' },
    },
  ],
  rollbacks: { attempted: 1, verified: 1, successPct: 100 },
};

test('the report is read in either language, and filed as it is', async () => {
  api.reply({ body: report });
  const { out } = await perennial('--lang', 'en', 'report', 'U-1001');
  expect(out).toContain('1, 1 verified (100 %)');
  expect(out).toContain('labels of acme');
  expect(out).toMatch(/acme +acme +rolled-back +1\.0\.0 .*passed: a column is missing/);
  api.reply({ body: report });
  expect((await perennial('--lang', 'zh-CN', 'report', 'U-1001')).out).toContain('邱实 (质量负责人');
  api.reply({ body: report });
  await perennial('report', 'U-1001', '--out', 'filed.json');
  expect(JSON.parse(readFileSync(join(cwd, 'filed.json'), 'utf8'))).toEqual(report);
});

test('submit uploads the result with its time, and shows the next manual step', async () => {
  const [sha256, at] = ['a'.repeat(64), '2026-01-05T22:00:00+08:00'];
  const title = { zh: '库存', en: 'Stock' };
  const task = { number: 9, kind: 'version', role: 'engineer', title, dueAt: at };
  const reports = [
    { title, at, verdict: 'passed', evidence: 'equal', reported: { by: { name: 'Ann' }, files: [] } },
  ];
  const site = {
    upgrade: 'U-1001',
    site: 'a',
    siteName: 'A',
    from: '1',
    to: '2',
    direction: 'upgrade',
    state: 'running',
  };
  writeFileSync(join(cwd, 'stock.csv'), 'A,1');
  api.reply({ body: { sha256 } }, { body: { ...site, task, reports, correctable: [] } });
  const { out } = await perennial(
    ...'submit U-1001 --site a --task 7 --result passed --file stock.csv'.split(' '),
  );
  expect(sent()[1]).toBe('POST /v1/upgrades/U-1001/sites/a/tasks/7/submit');
  expect(bodyOf(1).file).toEqual({ sha256, name: 'stock.csv', modifiedAt: expect.any(Number) });
  expect(out).toMatch(/Reported by Ann.*--task 9 --result passed --value VERSION/s);
});
