import { expect, test } from 'vitest';
import { rendered } from '../../testing/terminal.ts';
import { siteBlockersText } from './blockers.ts';

const linesOf = (site: object): string[] => rendered(() => siteBlockersText('U-1', site)).split('\n');
const blocked = {
  site: 'wuxi',
  stage: 'verify',
  blockers: [{ step: 'verify', reason: 'no answer', finding: 'hook', waivable: true }],
};

test.each([{ rollback: 'totals differ' }, { rollback: { reason: 'totals differ' } }])(
  'a site whose rollback is blocked says so, and since when it is down: %j',
  (back) => {
    const site = { ...blocked, ...back, downSince: '2026-01-05T14:10:00Z' };
    expect(linesOf(site)).toEqual([
      '! wuxi (rolling back to the old version; down since 2026-01-05 22:10:00): verify: no answer',
      '    perennial upgrade retry U-1 --site wuxi   # try again',
      "    perennial upgrade accept U-1 --site wuxi --finding 'hook'   # accept this finding",
    ]);
  },
);

test('a site that was rolled back in an earlier window can be rolled back again', () => {
  const site = { ...blocked, rollback: { endedAt: '2026-01-04T18:00:00Z' } };
  const sheet = linesOf(site);
  expect(sheet[0]).toBe('! wuxi: verify: no answer');
  expect(sheet.at(-1)).toContain('perennial upgrade rollback U-1 --site wuxi');
});

test.each([
  ['site.lossUnsigned', 'perennial approve A'],
  ['site.lossNotAccepted', 'perennial upgrade rollback U-1 --site wuxi'],
])('only an open approval is offered for signing: %s', (reasonCode, command) => {
  const loss = {
    since: '2026-01-05T14:00:00Z',
    countedAt: '2026-01-05T15:00:00Z',
    tables: [],
    unknown: [],
    lines: [],
  };
  const blockers = [{ step: 'rollback', reason: 'held', reasonCode }];
  expect(linesOf({ ...blocked, blockers, heldRollback: { loss, approval: 'A' } }).at(-1)).toContain(command);
});
