import type { calendar as en } from '../../en/errors/calendar.ts';
import type { Translation } from '../../translate.ts';

export const calendar = {
  'calendar.notFound': '日历 {id} 不存在，请先导入。',
  'calendar.noHolidayYears': '节假日集 {set} 还没有任何年份的数据，请先导入。',
  'calendar.versionNotFound': '日历 {id} 的第 {version} 版不存在，请先导入。',
  'calendar.unknownZone': '无法识别时区“{tz}”，请使用 IANA 名称，例如 Asia/Shanghai。',
  'calendar.outOfRange': '工作日历支持 {firstYear} 至 {lastYear} 年，时间 {at} 毫秒超出范围。',
  'calendar.tooLittleOpenTime':
    '日历在 {from} {direction, select, before {之前} other {之后}}的工作时间不足，请添加每周工作时间或特殊工作日。',
  'calendar.overlap': '该时段与 {other} 重叠，请合并或错开。',
  'calendar.makeUpHoursRequired': '此项为必填项。周一没有工作时间可沿用，请填写调休上班日的工作时间。',
  'calendar.neverOpen': '日历没有任何工作时间，请为每周的某一天或非节假日的特殊日期设置工作时间。',
  'calendar.wrongYear': '{date} 不在 {year} 年内，请移到对应年份。',
  'calendar.duplicateDate': '{date} 已出现在 {earlier}，请只保留一个。',
  'calendar.holidaysRequired': '请填写该年的节假日。',
  'calendar.timeFormat': '请使用 HH:MM 或 HH:MM:SS 格式，范围为 00:00 至 24:00（次日零点）。',
  'calendar.windowFormat': '时段的格式为 ["09:00", "18:00"]。',
  'calendar.windowOrder':
    '时段的结束时间须晚于开始时间。跨午夜的时段请拆为 ["22:00", "24:00"] 和次日的 ["00:00", "06:00"]。',
  'calendar.windowList': '请填写时段列表，例如 [["09:00", "18:00"]]。',
  'calendar.specialWindows': '请填写该日期的工作时段；休息日请写在 `holidays` 中。',
  'calendar.monthDay': '请填写有效的月日，格式为 MM-DD。',
  'calendar.excludedWindows': '请填写要扣除的时段。',
  'calendar.makeUpHours': '请填写调休上班日的工作时间；不填则沿用周一的工作时间。',
} satisfies Translation<typeof en>;
