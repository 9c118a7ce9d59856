import type { load as en } from '../../en/findings/load.ts';
import type { Translation } from '../../translate.ts';

export const load = {
  'load.ownRows': '目标表“{table}”中是迁移 {no} 载入的数据。',
  'load.ownRows.remedy':
    '请保留这些数据。如需修正该迁移的方案，请执行 `perennial migrate edit-plan {no}`；新建迁移则需更换目标库，或先中止该迁移。',
} satisfies Translation<typeof en>;
