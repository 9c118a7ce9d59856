import type { UpgradeRecord } from '@perennial/domain/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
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
    subject: 'U-7 ERP 1.3',
    text: expect.stringContaining('in the phase "Rollout".\nReason: wave 2 · two sites failed'),
  });
  expect(upgradeText(blocked, record, 'zh-CN').text).toContain('“分批升级”需要人工处理。\n原因：wave 2');
});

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
