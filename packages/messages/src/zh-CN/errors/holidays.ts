import type { holidays as en } from '../../en/errors/holidays.ts';
import type { Translation } from '../../translate.ts';

export const holidays = {
  'holidays.addOrReplace': 'add 和 replace 只能选择一个。',
  'holidays.noSet':
    '日历 {id} 未关联节假日集，请在其文件的 `holidaySets` 中添加（例如 `set: {set}`）后重新导入。',
  'holidays.contentType': '请提交 text/csv、text/calendar、application/json 或 Excel 工作簿，不支持 {type}。',
  'holidays.noYear': '“{text}”缺少年份，请补全，或用 --year（API：year=）指定。',
  'holidays.hasTime': '“{text}”带有时刻，节假日只能按整天导入。',
  'holidays.badRange': '日期范围“{text}”的结束日期须晚于开始日期，且不超过一年。',
  'holidays.badKind': '无法识别日期类型“{kind}”，可用：{kinds}。',
  'holidays.name': '请填写节日名称，不超过 {max} 个字。',
  'holidays.otherYear': '{date} 不属于 {year} 年，请按年份分别导入。',
  'holidays.weekday':
    '{date} 是周一至周五的工作日，不能设为调休上班日。如果当天休息，请把类型改为“放假”，否则请删除该日期。',
  'holidays.fileYear': '文件是 {found} 年的，不是 {year} 年。',
  'holidays.noStart': '该日程缺少有效的 DTSTART。',
  'holidays.recurrence': '不支持该重复规则，请逐一列出日期。',
  'holidays.tooManyRepeats': '日程重复次数过多。',
  'holidays.notIcalendar': '文件不是有效的 iCalendar：{detail}',
  'holidays.severalYears': '文件包含多个年份（{years}），请用 --year（API：year=）选择一个。',
  'holidays.ignoredEvents': '已忽略不是全天放假的日程：{names}。',
  'holidays.dropsMost':
    '导入该文件会删除 {year} 年现有 {total} 个日期中的 {dropped} 个。如需保留请使用 --add（追加），确需删除请使用 --replace（替换）。',
  'holidays.noneLeft': '导入后 {year} 年将没有任何节假日。',
  'holidays.none': '文件中没有节假日。',
  'holidays.noneIn': '文件中没有 {year} 年的节假日。',
  'holidays.missingColumn': '文件缺少 `{column}` 列，表头应为“日期,类型,名称”或 date,kind,name。',
} satisfies Translation<typeof en>;
