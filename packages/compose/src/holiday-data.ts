/** Warns administrators that a calendar's holiday data ends. */

import type { HolidayCoverage } from '@perennial/domain/contracts/calendar/coverage';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import type { NoticeText } from './notice.ts';

export const holidayDataText = (
  { calendar, endsOn, missingYear, daysLeft }: HolidayCoverage & { calendar: string },
  locale: Locale,
): NoticeText => {
  const command = `perennial calendar import holidays-${missingYear}.csv --calendar ${calendar} --reason "..."`;
  const t = mailMessages(locale);
  return {
    subject: t(daysLeft < 0 ? 'holidayData.ended' : 'holidayData.ends', { calendar, endsOn }),
    text: t('holidayData.text', { calendar, year: missingYear, command }),
  };
};
