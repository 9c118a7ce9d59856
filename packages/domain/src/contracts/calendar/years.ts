/** A calendar's years, each compiled when first asked for, and the range of years reckoned with. */

import { msg } from '@perennial/messages/message';
import { DomainError } from '../../errors.ts';
import { planner } from './day-plan.ts';
import type { CalendarSpec } from './rules.ts';
import { compileYear, type Year } from './year.ts';
import { isTimeZone } from './zone.ts';

export const firstYear = 1900;
export const lastYear = 2199;

export type Years = ReturnType<typeof yearsOf>;

/**
 * @throws DomainError `request.invalid` naming the time zone when it is not an IANA name.
 */
export const yearsOf = (spec: CalendarSpec) => {
  if (!isTimeZone(spec.tz))
    throw new DomainError('request.invalid', msg('calendar.unknownZone', { tz: spec.tz }));
  const plans = planner(spec);
  const compiled: (Year | undefined)[] = [];
  return {
    tz: spec.tz,
    planOf: plans.of,
    get: (year: number): Year => {
      const known = compiled[year - firstYear];
      if (known) return known;
      const made = compileYear(plans, spec.tz, year);
      compiled[year - firstYear] = made;
      return made;
    },
    /** The UTC year of an instant. */
    indexOf: (at: number): number => {
      const year = new Date(at).getUTCFullYear();
      if (year >= firstYear && year <= lastYear) return year;
      throw new DomainError('request.invalid', msg('calendar.outOfRange', { firstYear, lastYear, at }));
    },
  };
};

export const noOpenTime = (from: number, direction: 'after' | 'before'): DomainError =>
  new DomainError(
    'request.invalid',
    msg('calendar.tooLittleOpenTime', { direction, from: new Date(from).toISOString() }),
  );
