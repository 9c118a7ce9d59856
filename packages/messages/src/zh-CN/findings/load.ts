import type { load as en } from '../../en/findings/load.ts';
import type { Translation } from '../../translate.ts';

export const load = {
  'load.ownRows': '目标表“{table}”中是迁移 {no} 载入的数据。',
  'load.ownRows.remedy': '如需替换这些数据并保留 ID，请执行 `perennial migrate reload {no}`。',
} satisfies Translation<typeof en>;
