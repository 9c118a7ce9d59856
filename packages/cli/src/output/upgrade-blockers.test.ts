import { expect, test } from 'vitest';
import { siteBlockerSheet } from './upgrade-blockers.ts';

const reader = { lang: 'en', timeZone: 'Asia/Shanghai' } as const;
const blocked = {
  site: 'wuxi',
  stage: 'verify',
  blockers: [{ step: 'verify', reason: 'no answer', finding: 'hook', waivable: true }],
};

test.each([{ rollback: 'totals differ' }, { rollback: { reason: 'totals differ' } }])(
  'a site that is stuck on its way back says so, and since when its users are off: %j',
  (back) => {
    const site = { ...blocked, ...back, downSince: '2026-01-05T14:10:00Z' };
    expect(siteBlockerSheet('U-1', site, reader)).toEqual([
      '! wuxi (going back to the old version; users are off since 2026-01-05 22:10:00): verify: no answer',
      '    perennial upgrade retry U-1 --site wuxi   # tries again',
      "    perennial upgrade accept U-1 --site wuxi --finding 'hook'   # lets it pass",
    ]);
  },
);

test('one that went back in an earlier window can be taken back again', () => {
  const site = { ...blocked, rollback: { endedAt: '2026-01-04T18:00:00Z' } };
  const sheet = siteBlockerSheet('U-1', site, reader);
  expect(sheet[0]).toBe('! wuxi: verify: no answer');
  expect(sheet.at(-1)).toContain('perennial upgrade rollback U-1 --site wuxi');
});
