import type { load as en } from '../../en/findings/load.ts';
import type { Translation } from '../../translate.ts';

export const load = {
  'load.otherRows': '目标表“{table}”中有迁移 {no} 从其他数据源载入的数据。',
  'load.otherRows.remedy': '如需保留，请将该表列入 `existingRows`。仅当这些数据有误时，才重新载入 {no}。',
  'load.openRun': '迁移 {no} 尚未结束，且同样向此目标库的“{table}”载入数据。',
  'load.openRun.remedy':
    '请继续执行 {no}、用本方案对其重新载入，或先将其中止。如需追加其他数据，请将该表列入 `existingRows`。',
  'load.ownRows': '目标表“{table}”中是迁移 {no} 载入的数据。',
  'load.ownRows.remedy': '如需替换这些数据并保留 ID，请执行 `perennial migrate reload {no}`。',
} satisfies Translation<typeof en>;
