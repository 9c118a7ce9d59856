/** Forms read and write times in the user's own time zone, in which the console shows them, not in the browser's. */

import { dateText, minuteText } from '@perennial/messages/format/time';
import { systemTimeZone } from '@perennial/messages/format/zone';

const [minuteMs, dayMs] = [60_000, 86_400_000];

export const browserZone = systemTimeZone();

let zone = browserZone;

export const userZone = (): string => zone;

export const setUserZone = (timeZone: string): void => {
  zone = timeZone;
};

/** An instant as the value of a `datetime-local` input. */
export const localTimeOf = (at: string | number): string => minuteText(at, zone).replace(' ', 'T');

/** The date of an instant, as `2026-01-05`. */
export const localDateOf = (at: string | number): string => dateText(at, zone);

/** `at` is a whole minute. */
const offsetAt = (at: number): number => Date.parse(`${localTimeOf(at)}Z`) - at;

/**
 * Converts the value of a `datetime-local` input to ISO-8601 with an offset. A time that a clock change repeats or skips
 * gets the offset from before the change. An invalid value is returned unchanged, for the API to refuse.
 */
export const instantOf = (local = ''): string => {
  const text = `${local.slice(0, 16)}:00`;
  const wall = Date.parse(`${text}Z`);
  if (!/^[1-9]\d{3}-.{5}T/.test(text) || Number.isNaN(wall)) return local;
  const [before, after] = [offsetAt(wall - dayMs), offsetAt(wall + dayMs)];
  const minutes = ([before, after].find((offset) => offsetAt(wall - offset) === offset) ?? before) / minuteMs;
  const two = (n: number): string => `${Math.floor(Math.abs(n))}`.padStart(2, '0');
  return `${text}${minutes < 0 ? '-' : '+'}${two(minutes / 60)}:${two(minutes % 60)}`;
};
