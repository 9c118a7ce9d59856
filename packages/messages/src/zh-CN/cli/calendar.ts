import type { calendar as en } from '../../en/cli/calendar.ts';
import type { Translation } from '../../translate.ts';

export const calendar = {
  'calendar.expiring': '{id}：节假日数据截至 {endsOn}，请导入下一年度的节假日安排。',
  'calendar.none': '还没有工作日历，请先导入。可用 `perennial calendar example` 查看示例。',
  'calendar.several': '有多个工作日历，请通过 {option} 指定其中之一：{ids}',
  'calendar.notJson': '{name} 不是 JSON 对象或数组。',
  'calendar.unknownKind': '{name} 既不是工作日历（没有 `week`），也不是节假日安排（没有 `days`）。',
  'calendar.noticeOption': '{name} 是工作日历，而 --{option} 只适用于节假日安排。',
  'calendar.closed': '休息',
  'calendar.noDates': '没有节假日或特殊工作日。',
} satisfies Translation<typeof en>;
