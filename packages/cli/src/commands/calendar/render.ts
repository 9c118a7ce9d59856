import { inLanguage, locale, t } from '@perennial/cli-kit/language';
import { joined, paragraphs, section, versioned } from '@perennial/cli-kit/output/format';
import { facts, type Heading, heading, type Row, table } from '@perennial/cli-kit/output/table';
import type { Calendar, CalendarDetail, CalendarResult, HolidayResult } from '@perennial/client/client';
import { weekdays } from '@perennial/domain/contracts/calendar/rules';
import { weekdayName } from '@perennial/messages/format/time';
import { startedRunText } from '../run/render.ts';

export type ImportResult = CalendarResult & Partial<HolidayResult>;

const nameOf = ({ name, nameZh }: { name?: string; nameZh?: string }): string => inLanguage(name, nameZh);

const hoursText = (windows: string[][] = []): string => windows.map((window) => window.join('-')).join(', ');

const rowOf = (calendar: Calendar): Row => ({
  calendar: calendar.id,
  version: calendar.version,
  name: nameOf(calendar),
  timeZone: calendar.tz,
  holidayNotices: calendar.sources.map(({ set, year, version }) => `${set} ${year} v${version}`).join(', '),
});

export const calendarsTable = (calendars: Calendar[]): string => table(calendars.map(rowOf));

const weekTable = ({ week }: CalendarDetail['spec']): string => {
  return table(
    weekdays.map((day, i) => ({
      weekday: weekdayName(i, locale()),
      businessHours: hoursText(week[day]) || t('calendar.closed'),
    })),
  );
};

/** The exceptions to the week by date, with the annual ones (`MM-DD`) first. */
const datesTable = (spec: CalendarDetail['spec'], year: number | undefined): string => {
  const row = (
    date: string,
    kind: string,
    day: { name?: string; nameZh?: string; windows?: string[][] },
  ) => ({ date, kind, businessHours: hoursText(day.windows), name: nameOf(day) });
  const byDate = (a: { date: string }, b: { date: string }): number => (a.date < b.date ? -1 : 1);
  const annual = spec.annualHolidays.map((day) => row(day.day, t('ticket.closed.annual-holiday'), day));
  const dated = [
    ...spec.holidays.map((day) => row(day.date, t('ticket.closed.holiday'), day)),
    ...spec.specialDays.map((day) => row(day.date, t(`ticket.open.${day.kind}`), day)),
    ...spec.breaks.map((day) => row(day.date, t('ticket.closed.break'), day)),
  ].filter(({ date }) => year === undefined || date.startsWith(`${year}-`));
  return table([...annual.sort(byDate), ...dated.sort(byDate)]) || t('calendar.noDates');
};

export const calendarSheet = (calendar: CalendarDetail, year: number | undefined): string =>
  paragraphs(facts(rowOf(calendar)), weekTable(calendar.spec), datesTable(calendar.spec, year));

export const importedSheet = (result: ImportResult, dryRun: boolean | undefined): string => {
  const counted = (name: Heading, items: string[] = []): string =>
    section(`${heading(name)} (${items.length})`, items);
  const dateText = (day: NonNullable<ImportResult['added']>[number]): string =>
    joined(' ', day.date, nameOf(day));
  return paragraphs(
    facts({
      calendar: result.calendar.id,
      version: result.calendar.version,
      affectedContracts: result.contracts.map(versioned).join(', '),
      ticketsToRecalculate: !dryRun && startedRunText(result.run),
    }),
    counted('datesRemoved', result.removed?.map(dateText)),
    counted('datesAdded', result.added?.map(dateText)),
    counted(
      'notImported',
      result.ignored?.map(({ message }) => message),
    ),
    !result.created && t('contract.unchanged'),
  );
};
