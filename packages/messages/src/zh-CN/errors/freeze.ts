import type { freeze as en } from '../../en/errors/freeze.ts';
import type { Translation } from '../../translate.ts';

export const freeze = {
  'freeze.daysRequired': '请填写窗口在哪几天开始。',
  'freeze.windowRequired': '请填写维护窗口，或删除 `maintenance`。',
  'freeze.dateOrTime': '请填写有效日期（2026-02-16），或带时区偏移的时间（2026-02-16T18:00:00+08:00）。',
  'freeze.sameKind': '两者须同为日期或同为时间。',
  'freeze.monthEnd': '月末前后须至少冻结一个工作日。',
} satisfies Translation<typeof en>;
