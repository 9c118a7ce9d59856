import type { credit as en } from '../../en/cli/credit.ts';
import type { Translation } from '../../translate.ts';

export const credit = {
  'credit.stateFormat': '可选值：{states}；多个状态用逗号分隔。',
  'credit.periodFormat': '请填写年度、季度或月份：2026、2026-Q1 或 2026-03。',
} satisfies Translation<typeof en>;
