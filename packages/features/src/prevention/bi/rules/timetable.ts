import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { instantOf, localAt } from '@perennial/domain/contracts/calendar/zone';
import type { Timetable } from '../rules.ts';
import { isDeliveryDay } from './period.ts';

/** The first delivery later than `after`. */
export const nextDelivery = (timetable: Timetable, timeZone: string, after: number): number => {
  for (let day = Math.floor(localAt(timeZone, after) / dayMs); ; day++) {
    const at = instantOf(timeZone, day * dayMs + timetable.hour * 3_600_000);
    if (at > after && isDeliveryDay(timetable, day)) return at;
  }
};
