/** Tells days off and make-up days from the other events of a calendar feed. */
import { halfWidth } from '@perennial/domain/input/half-width';
import { msg } from '@perennial/messages/message';
import { TableError } from '@perennial/tabular/error';
import { someOf } from '@perennial/tabular/grid';
import { type CalendarEvent, calendarEvents } from './icalendar-events.ts';
import type { HolidayRow, HolidayRows } from './rows.ts';

const marked = (character: string): RegExp =>
  new RegExp(`(^|[\\s(\\[【「:·-])${character}($|[\\s)\\]】」:·-])`);
const working = /补班|(?<!不)上班|调班|(?<!非)工作日|(?<!non[ -]?)work(ing)? ?day|make-?up/i;
const dayOff = /假期|放假|假日|休息/;
/** Half days, and the opening hours in our own export. */
const partOfDay = /半天|half[ -]day|\(\d\d:\d\d-\d\d:\d\d/i;
/** Google's description of a date that is no day off. */
const observance = /^Observance|To hide|隐藏|隱藏/;

/** `marked` is a day off by the feed's explicit mark. A feed that has such marks means no day off by its `unmarked` events. */
type Meaning = 'make-up' | 'marked' | 'holiday' | 'unmarked' | 'other';

const meaningOf = ({ summary, text, isAllDay }: CalendarEvent): Meaning => {
  const words = halfWidth(`${summary} ${text('categories')}`);
  const apple = text('x-apple-special-day');
  if (text('status').toUpperCase() === 'CANCELLED') return 'other';
  if (apple === 'WORK-HOLIDAY') return 'marked';
  if (apple === 'ALTERNATE-WORKDAY' || marked('班').test(words) || working.test(words)) return 'make-up';
  if (!isAllDay || partOfDay.test(words) || observance.test(text('description'))) return 'other';
  if (marked('休').test(words)) return 'marked';
  if (dayOff.test(words)) return 'holiday';
  return words.includes('调休') ? 'make-up' : 'unmarked';
};

const decoration =
  /第\d+天\s*\/\s*共\d+天|\(\d\d:\d\d-[^)]*\)|^Make-up working day( for)?|上班\s*\(补|调休|[补上调]班|假期|放假|(?<=^|[\s([【「:·-])[休班](?=$|[\s)\]】」:·-])/g;

/** `元旦（休）`, `元旦 假期 第1天/共3天` and `上班(补元旦假期)` all give 元旦. */
const nameIn = (summary: string): string => {
  const bare = halfWidth(summary).replaceAll(decoration, '');
  return bare === halfWidth(summary)
    ? summary
    : bare.replaceAll(/^[\s()[\]【】「」:·-]+|[\s()[\]【】「」:·-]+$/g, '');
};

const onlyYear = (events: readonly CalendarEvent[]): number => {
  const years = [...new Set(events.flatMap(({ year }) => year ?? []))].sort();
  if (years[0] !== undefined && years.length === 1) return years[0];
  const list = someOf(years) || '…';
  throw new TableError('year', msg('holidays.severalYears', { years: list }));
};

export const icalendarRows = (text: string, timeZone: string, asked: number | undefined): HolidayRows => {
  const events = calendarEvents(text, timeZone).map((event) => ({ ...event, meaning: meaningOf(event) }));
  const hasMarks = events.some(({ meaning }) => meaning === 'marked');
  const { used = [], unused = [] } = Object.groupBy(events, ({ meaning }) =>
    meaning === 'other' || (meaning === 'unmarked' && hasMarks) ? 'unused' : 'used',
  );
  const year = asked ?? (used.length > 0 ? onlyYear(used) : undefined);
  // Festivals overlap, so a day may be in several events.
  const rows = new Map<string, HolidayRow>();
  for (const { meaning, summary, line, daysIn } of used)
    for (const dates of daysIn(year ?? 0)) {
      const kind = meaning === 'make-up' ? meaning : 'holiday';
      const name = nameIn(summary) || (kind === 'holiday' ? summary || 'Holiday' : '');
      if (!rows.has(`${dates} ${kind}`))
        rows.set(`${dates} ${kind}`, { path: `/line/${line}`, dates, kind, name });
    }
  const skipped = unused.filter((event) => (event.year ?? year) === year || year === undefined);
  const names = someOf([...new Set(skipped.map(({ summary }) => `"${summary.slice(0, 40)}"`))]);
  const note = {
    code: 'event',
    ...msg('holidays.ignoredEvents', { names }),
  };
  return { rows: [...rows.values()], errors: [], ignored: skipped.length > 0 ? [note] : [], year };
};
