import { isTimeZone, stretchesOf } from '../../../contracts/calendar/zone.ts';
import type { Person } from '../../../customers/register/schema.ts';
import { type Display, defaultDisplay } from './rules.ts';

/** Longer than any workflow runs. After that, times are shown with the last offset, which they name. */
const yearsAhead = 3;

const mostCommon = <T>(values: readonly T[]): T | undefined => {
  const counts = new Map<T, number>();
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1);
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0];
};

const offsetsOf = (timeZone: string, now: number): Display['offsets'] => {
  const year = new Date(now).getUTCFullYear();
  const stretches = Array.from({ length: yearsAhead + 1 }, (_, i) => stretchesOf(timeZone, year + i)).flat();
  const offsets: Display['offsets'] = [];
  for (const { from, offset } of stretches) {
    const last = offsets.at(-1);
    if (!last || (from > last[0] && offset !== last[1])) offsets.push([from, offset]);
  }
  return offsets;
};

/** The language and time zone that most of the vendor's project managers have; without any, most of its staff. */
export const displayOfStaff = (
  staff: readonly Pick<Person, 'roles' | 'locale' | 'timeZone'>[],
  now: number,
): Display => {
  const managers = staff.filter(({ roles }) => roles.includes('project-manager'));
  const readers = managers.length > 0 ? managers : staff;
  const timeZone = mostCommon(readers.map((person) => person.timeZone).filter(isTimeZone));
  return {
    locale: mostCommon(readers.map(({ locale }) => locale)) ?? defaultDisplay.locale,
    offsets: timeZone === undefined ? defaultDisplay.offsets : offsetsOf(timeZone, now),
  };
};
