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
} satisfies Translation<typeof en>;
