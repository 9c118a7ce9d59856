/**
 * Date format tokens: `YYYY`; `YY` (1970 to 2069); two-digit `MM`, `DD`, `HH`, `mm`, `ss`; one- or two-digit
 * `M`, `D`, `H`, `m`, `s`; `f` to `ffffff` for up to that many fractional digits; `A` for AM, PM, 上午 and 下午;
 * `Z` for an offset. `[...]` is optional. Literal letters need 'quotes'; other characters match themselves.
 */

import { type Message, msg } from '@perennial/messages/message';
import type { Moment } from '../value/moment.ts';
import { readOffset } from '../value/read-iso.ts';

/** Parses from `at` and returns the end index, or -1 on a mismatch. */
type Step = (text: string, at: number, moment: Moment) => number;

export type DateFormat = {
  /** Fills `moment` and returns whether the whole text matches. Does not check that the date exists. */
  read: (text: string, moment: Moment) => boolean;
};

const isDigit = (text: string, at: number): boolean => {
  const c = text.charCodeAt(at);
  return c >= 0x30 && c <= 0x39;
};

const number =
  (least: number, most: number, put: (moment: Moment, value: number) => void): Step =>
  (text, at, moment) => {
    let end = at;
    let value = 0;
    for (; end - at < most && isDigit(text, end); end++) value = value * 10 + text.charCodeAt(end) - 0x30;
    if (end - at < least) return -1;
    put(moment, value);
    return end;
  };

const fraction =
  (most: number): Step =>
  (text, at, moment) => {
    let end = at;
    while (end - at < most && isDigit(text, end)) end += 1;
    moment.fraction = text.slice(at, end);
    return end === at ? -1 : end;
  };

const halves: readonly [string, boolean][] = [
  ['AM', false],
  ['PM', true],
  ['am', false],
  ['pm', true],
  ['上午', false],
  ['下午', true],
];

const halfOfDay: Step = (text, at, moment) => {
  const found = halves.find(([word]) => text.startsWith(word, at));
  if (found === undefined) return -1;
  moment.half = found[1] ? 'pm' : 'am';
  return at + 2;
};

const offset: Step = (text, at, moment) => {
  const end = text[at] === 'Z' ? at + 1 : at + (/^[+-][\d:]*/.exec(text.slice(at))?.[0].length ?? 0);
  moment.offset = readOffset(text.slice(at, end));
  return moment.offset === undefined ? -1 : end;
};

const literal =
  (word: string): Step =>
  (text, at) =>
    text.startsWith(word, at) ? at + word.length : -1;

const run =
  (steps: readonly Step[]): Step =>
  (text, at, moment) => {
    let end = at;
    for (const step of steps) {
      end = step(text, end, moment);
      if (end === -1) return -1;
    }
    return end;
  };

const optional =
  (step: Step): Step =>
  (text, at, moment) => {
    const end = step(text, at, moment);
    return end === -1 ? at : end;
  };

type DayField = 'year' | 'month' | 'day';
type ClockField = 'hour' | 'minute' | 'second';

const ofDay =
  (field: DayField) =>
  (moment: Moment, value: number): void => {
    moment[field] = value;
  };
const ofClock =
  (field: ClockField) =>
  (moment: Moment, value: number): void => {
    moment.hasTime = true;
    moment[field] = value;
  };
const ofCentury = (moment: Moment, value: number): void => {
  moment.year = value < 70 ? 2000 + value : 1900 + value;
};

const steps: Readonly<Record<string, Step>> = {
  YYYY: number(4, 4, ofDay('year')),
  YY: number(2, 2, ofCentury),
  MM: number(2, 2, ofDay('month')),
  M: number(1, 2, ofDay('month')),
  DD: number(2, 2, ofDay('day')),
  D: number(1, 2, ofDay('day')),
  HH: number(2, 2, ofClock('hour')),
  H: number(1, 2, ofClock('hour')),
  mm: number(2, 2, ofClock('minute')),
  m: number(1, 2, ofClock('minute')),
  ss: number(2, 2, ofClock('second')),
  s: number(1, 2, ofClock('second')),
  A: halfOfDay,
  Z: offset,
};

/** Quoted text, a name, an opening and a closing bracket, a letter that means nothing, anything else. */
export const dateToken = /'([^']*)'|(YYYY|YY|MM?|DD?|HH?|mm?|ss?|f{1,6}|A|Z)|(\[)|(\])|([A-Za-z])|(.)/gsu;

/** `fault` says what is wrong with the format. */
export const compileDateFormat = (format: string): DateFormat | { fault: Message } => {
  const open: Step[][] = [[]];
  const names = new Set<string>();
  const add = (step: Step): void => void open.at(-1)?.push(step);
  for (const [, quoted, name, opens, closes, letter, other] of format.matchAll(dateToken)) {
    if (quoted !== undefined) add(literal(quoted));
    else if (name !== undefined) {
      names.add(name);
      add(steps[name] ?? fraction(name.length));
    } else if (opens !== undefined) open.push([]);
    else if (closes !== undefined) {
      const inner = open.pop();
      if (inner === undefined || open.length === 0) return { fault: msg('plan.formatUnopened') };
      add(optional(run(inner)));
    } else if (letter !== undefined) return { fault: msg('plan.formatLetter', { letter }) };
    else if (other !== undefined) add(literal(other));
  }
  if (open.length > 1) return { fault: msg('plan.formatUnclosed') };
  const has = (...any: string[]): boolean => any.some((name) => names.has(name));
  if (!has('YYYY', 'YY') || !has('MM', 'M') || !has('DD', 'D'))
    return { fault: msg('plan.formatIncomplete') };
  const whole = run(open[0] ?? []);
  return {
    read: (text, moment) => {
      moment.reset();
      if (whole(text, 0, moment) !== text.length) return false;
      return moment.half === undefined || to24Hour(moment);
    },
  };
};

/** Converts a 12-hour time to 24-hour. Returns false for an invalid hour. */
const to24Hour = (moment: Moment): boolean => {
  if (moment.hour < 1 || moment.hour > 12) return false;
  moment.hour = (moment.hour % 12) + (moment.half === 'pm' ? 12 : 0);
  return true;
};
