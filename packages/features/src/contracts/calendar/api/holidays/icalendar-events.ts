/** The events of an iCalendar file as local dates, with recurrences expanded. */
import { dateOf, dayOf } from '@perennial/domain/contracts/calendar/dates';
import { dateAt } from '@perennial/domain/time/dates';
import { type Message, msg } from '@perennial/messages/message';
import { TableError } from '@perennial/tabular/error';
import ICAL from 'ical.js';

export type CalendarEvent = {
  summary: string;
  /** The value of a property, or `''`. */
  text: (property: string) => string;
  /** The line of its BEGIN. */
  line: number;
  isAllDay: boolean;
  /** The year of its start, unless it repeats. */
  year: number | undefined;
  /** Its days in a year. */
  daysIn: (year: number) => string[];
};

const maxSteps = 100_000;

const refuse = (message: Message, line?: number): TableError => new TableError('icalendar', message, line);

/** A time in UTC is read in the calendar's zone, any other by its own wall clock. `earlierS` steps back from an exclusive end. */
const eventDate = (time: ICAL.Time, timeZone: string, earlierS = 0): string => {
  const ms = Date.UTC(time.year, time.month - 1, time.day, time.hour, time.minute, time.second - earlierS);
  return dateAt(!time.isDate && time.zone === ICAL.Timezone.utcTimezone ? timeZone : 'UTC', ms);
};

/** ical.js never returns from a daily or weekly rule that no date satisfies. */
const isBounded = (rule: unknown): boolean =>
  rule instanceof ICAL.Recur &&
  (['YEARLY', 'MONTHLY'].includes(rule.freq) ||
    Object.keys(rule.parts).every((part) => part === 'BYDAY' && rule.freq === 'WEEKLY'));

const eventsOf = (text: string, timeZone: string): CalendarEvent[] => {
  const parsed = ICAL.parse(text);
  const calendars: unknown[][] = typeof parsed[0] === 'string' ? [parsed] : parsed;
  const components = calendars.flatMap((one) => new ICAL.Component(one).getAllSubcomponents('vevent'));
  const lines = text.split('\n').flatMap((line, at) => (/^BEGIN:VEVENT/i.test(line) ? at + 1 : []));
  const uidOf = (component: ICAL.Component): string => `${component.getFirstPropertyValue('uid')}`;
  // An occurrence that was moved is an event of its own, and is left out of its series.
  const moved = new Set(
    components.map((one) => `${uidOf(one)} ${one.getFirstPropertyValue('recurrence-id')}`),
  );
  let steps = 0;
  return components.map((component, at): CalendarEvent => {
    const line = lines[at] ?? 1;
    const event = new ICAL.Event(component, { exceptions: [] });
    // ical.js would move 30 February into March.
    const written = `${component.getFirstProperty('dtstart')?.toJSON()[3]}`.slice(0, 10);
    if (!event.startDate || dayOf(written) === undefined) throw refuse(msg('holidays.noStart'), line);
    const seconds = Math.max(event.duration.toSeconds(), 1);
    const daysFrom = (start: ICAL.Time): string[] => {
      const first = dayOf(eventDate(start, timeZone)) ?? 0;
      const last = dayOf(eventDate(start, timeZone, 1 - seconds)) ?? 0;
      return Array.from({ length: Math.min(last - first, 366) + 1 }, (_, i) => dateOf(first + i));
    };
    const startsUntil = (year: number): ICAL.Time[] => {
      if (!event.isRecurring()) return [event.startDate];
      if (!component.getAllProperties('rrule').every((rule) => isBounded(rule.getFirstValue())))
        throw refuse(msg('holidays.recurrence'), line);
      const starts: ICAL.Time[] = [];
      const iterator = event.iterator();
      for (let start = iterator.next(); start && start.year <= year; start = iterator.next()) {
        if (++steps > maxSteps) throw refuse(msg('holidays.tooManyRepeats'), line);
        if (start.year >= year - 1 && !moved.has(`${uidOf(component)} ${start}`)) starts.push(start.clone());
      }
      return starts;
    };
    const startsAtMidnight = eventDate(event.startDate, timeZone) !== eventDate(event.startDate, timeZone, 1);
    return {
      summary: event.summary?.trim() ?? '',
      text: (name) =>
        component
          .getAllProperties(name)
          .flatMap((one) => one.getValues())
          .join(' '),
      line,
      isAllDay: event.startDate.isDate || (startsAtMidnight && seconds >= 23 * 3_600),
      year: event.isRecurring()
        ? undefined
        : Number(eventDate(event.startDate, timeZone, 1 - seconds).slice(0, 4)),
      daysIn: (year) =>
        parsing(() => startsUntil(year).flatMap(daysFrom)).filter((date) => date.startsWith(`${year}-`)),
    };
  });
};

/** ical.js reports a malformed file with plain errors, some of them only when a value is read. */
const parsing = <T>(work: () => T): T => {
  try {
    return work();
  } catch (e) {
    if (e instanceof TableError || !(e instanceof Error)) throw e;
    const cause = e.message.slice(0, 200);
    throw refuse(msg('holidays.notIcalendar', { detail: cause }));
  }
};

export const calendarEvents = (text: string, timeZone: string): CalendarEvent[] =>
  parsing(() => eventsOf(text.trimEnd(), timeZone));
