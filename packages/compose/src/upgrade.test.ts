import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { expect, test } from 'vitest';
import { isNotifiedSiteEvent, siteText, upgradeText } from './upgrade.ts';

const record = { no: 'U-7', title: 'ERP 1.3', phase: 'rollout' } as UpgradeRecord;
const site = { site: 'acme', upgrade: 'U-7', from: '1.0.0', to: '1.3.0', stage: 'migrate' } as SiteUpgrade;
const about = { seq: 1, at: 0, actor: { id: 'system', kind: 'system' } } as const;

test('what stands in the way is said in both languages, with its phase', () => {
  const blocked = {
    ...about,
    kind: 'blocked',
    data: { step: 'wave 2' },
    reason: 'two sites failed',
  } as const;
  expect(upgradeText(blocked, record, 'en')).toEqual({
    subject: 'U-7 ERP 1.3 · Action is required in the phase "Rollout"',
    text: expect.stringContaining('in the phase "Rollout".\nReason: wave 2 · two sites failed'),
  });
  expect(upgradeText(blocked, record, 'zh-CN').text).toContain('“分批升级”需要人工处理。\n原因：批次 2');
});

test.each([
  ['pre-flight', '升级前检查'],
  ['window', '维护窗口'],
  ['run install', '执行 install'],
  ['site.tickets', '未结故障工单'],
])('a Chinese mail names the step %s in Chinese', (step, name) => {
  const blocked = { ...about, kind: 'blocked', data: { step }, reason: '超时' } as const;
  expect(siteText(blocked, site, 'zh-CN').text).toContain(`原因：${name} · 超时`);
});

test("a mail has the titles of a plan's steps and the names of sites, and leaves English words alone", () => {
  const names = {
    steps: new Map([['restore-check', '验证备份']]),
    sites: new Map([
      ['kh-2-a', '苏州工厂'],
      ['test', '测试环境'],
    ]),
  };
  const reason = 'kh-2-a: 超时; test: the smoke test failed';
  const blocked = { ...about, kind: 'blocked', data: { step: 'run restore-check' }, reason } as const;
  expect(upgradeText(blocked, record, 'zh-CN', names).text).toContain(
    '原因：执行 验证备份 · 苏州工厂: 超时; 测试环境: the smoke test failed',
  );
});

test.each(['/srv/acme/backup', 'acme.log is missing', 'root@acme', 'acme:5432', '"acme"', '有 2 个错误'])(
  'no name of a site is put into %s',
  (reason) => {
    const sites = new Map([
      ['acme', '苏州工厂'],
      ['2', '二厂'],
    ]);
    const blocked = { ...about, kind: 'blocked', data: {}, reason } as const;
    expect(upgradeText(blocked, record, 'zh-CN', { sites }).text).toContain(`原因：${reason}`);
  },
);

test('a site that turns back is named with the reason', () => {
  const back = { ...about, kind: 'rollback-called', data: {}, reason: 'a column is missing' } as const;
  expect(siteText(back, site, 'en').text).toContain(
    'acme is being rolled back.\nReason: a column is missing',
  );
  expect(siteText(back, site, 'zh-CN').text).toContain('acme 正在回退。\n原因：a column is missing');
  expect([isNotifiedSiteEvent('rollback-called'), isNotifiedSiteEvent('stage-entered')]).toEqual([
    true,
    false,
  ]);
});

const lost = { tables: [{ name: 'stock' }], unknown: [], backup: '/srv/b' };

test.each([
  ['done', { steps: [] }, 'acme was upgraded and verified'],
  [
    'done',
    { steps: [{ id: 'site.data', warning: true }] },
    'acme was upgraded, with warnings or accepted findings',
  ],
  [
    'blocked',
    { downSince: 1 },
    'Users of acme are offline, and action is required in the stage "Schema migration"',
  ],
  ['blocked', { heldRollback: {} }, 'The rollback of acme is held and needs a decision'],
  [
    'rolled-back',
    { rollback: { verdict: 'passed' } },
    'acme was rolled back to its previous version and verified',
  ],
  [
    'rolled-back',
    { rollback: { verdict: 'inconclusive' } },
    'acme was rolled back, but its data is not verified',
  ],
  [
    'rolled-back',
    { rollback: { verdict: 'passed', loss: lost } },
    'acme was rolled back, and users’ writes were discarded',
  ],
])('the subject states the outcome: %s %j', (kind, state, outcome) => {
  expect(siteText({ ...about, kind, data: {} }, { ...site, steps: [], ...state }, 'en').subject).toBe(
    `U-7 1.0.0 → 1.3.0 · ${outcome}`,
  );
});
