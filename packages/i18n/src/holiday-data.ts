/** Warns administrators that a calendar's holiday data ends. */
import type { HolidayCoverage } from '@perennial/domain/calendar/coverage';
import type { Locale } from '@perennial/messages/translate';
import type { NoticeText } from './notice.ts';

export const holidayDataText = (
  { calendar, endsOn, missingYear, daysLeft }: HolidayCoverage & { calendar: string },
  locale: Locale,
): NoticeText => {
  const command = `perennial calendar import holidays-${missingYear}.csv --calendar ${calendar} --reason "..."`;
  const hasEnded = daysLeft < 0;
  return locale === 'en'
    ? {
        subject: `Holiday data of calendar ${calendar} ${hasEnded ? 'ended' : 'ends'} on ${endsOn}`,
        text: [
          `Calendar ${calendar} has no public holidays for ${missingYear}. Due dates in that year are provisional: holidays count as working days.`,
          '',
          `Update Perennial, or import the ${missingYear} holidays in the console (Administration > Calendars) or with:`,
          command,
          '',
          'Open tickets are then recalculated.',
          '',
        ].join('\n'),
      }
    : {
        subject: `工作日历 ${calendar} 的节假日数据${hasEnded ? '已' : '将'}于 ${endsOn} 到期`,
        text: [
          `工作日历 ${calendar} 缺少 ${missingYear} 年的节假日安排。该年度的节假日暂按工作日计算，相关工单的截止时间将标记为“暂定”。`,
          '',
          `请升级 Perennial，或在控制台“系统管理 > 工作日历”中导入 ${missingYear} 年放假安排，也可执行：`,
          command,
          '',
          '导入后，未关闭工单的截止时间会自动重新计算。',
          '',
        ].join('\n'),
      };
};
