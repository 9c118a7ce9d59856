/** The inverse of the `date` expression: formats a value in the old system's date format. */
import { compileDateFormat, dateToken } from '../expression/date-format.ts';
import { type Moment, offsetText, two } from '../value/moment.ts';

type Write = (moment: Moment) => string;
type Part = { write: Write; name?: string };

const twelve = (hour: number): number => (hour % 12 === 0 ? 12 : hour % 12);

const writers = (halves: boolean): Readonly<Record<string, Write>> => {
  const hour = (moment: Moment): number => (halves ? twelve(moment.hour) : moment.hour);
  return {
    YYYY: ({ year }) => `${year}`.padStart(4, '0'),
    YY: ({ year }) => two[year % 100] ?? '',
    MM: ({ month }) => two[month] ?? '',
    M: ({ month }) => `${month}`,
    DD: ({ day }) => two[day] ?? '',
    D: ({ day }) => `${day}`,
    HH: (moment) => two[hour(moment)] ?? '',
    H: (moment) => `${hour(moment)}`,
    mm: ({ minute }) => two[minute] ?? '',
    m: ({ minute }) => `${minute}`,
    ss: ({ second }) => two[second] ?? '',
    s: ({ second }) => `${second}`,
    A: (moment) => (moment.hour < 12 ? 'AM' : 'PM'),
    Z: ({ offset }) => offsetText(offset ?? 0),
  };
};

const fraction =
  (digits: number): Write =>
  (moment) =>
    moment.fraction.padEnd(digits, '0').slice(0, digits);

const ofDay: ReadonlySet<string> = new Set(['YYYY', 'YY', 'MM', 'M', 'DD', 'D']);

/** Whether an optional section has a value to print. */
const hasContent = (parts: readonly Part[], moment: Moment): boolean => {
  const names = parts.flatMap(({ name }) => name ?? []);
  return (
    names.length === 0 ||
    names.some((name) => (name.startsWith('f') ? moment.fraction !== '' : ofDay.has(name) || moment.hasTime))
  );
};

const joined =
  (parts: readonly Part[]): Write =>
  (moment) =>
    parts.map(({ write }) => write(moment)).join('');

/** @throws RangeError for an invalid format, which `readPlan` rejects earlier. */
export const dateWriter = (format: string): Write => {
  const compiled = compileDateFormat(format);
  if ('fault' in compiled) throw new RangeError(`the format ${format} ${compiled.fault.message}`);
  const tokens = [...format.matchAll(dateToken)];
  const known = writers(tokens.some(([, , name]) => name === 'A'));
  const open: Part[][] = [[]];
  for (const [whole, quoted, name, opens, closes] of tokens) {
    if (opens !== undefined) open.push([]);
    else if (closes !== undefined) {
      const inner = open.pop() ?? [];
      const write = joined(inner);
      open.at(-1)?.push({ write: (moment) => (hasContent(inner, moment) ? write(moment) : '') });
    } else if (name !== undefined) open.at(-1)?.push({ name, write: known[name] ?? fraction(name.length) });
    else open.at(-1)?.push({ write: () => quoted ?? whole });
  }
  return joined(open[0] ?? []);
};
