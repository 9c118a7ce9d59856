import { dayMs } from '../calendar/dates.ts';
import { instantOf, localAt } from '../calendar/zone.ts';
import { isDeliveryDay } from './period.ts';
import type { Timetable } from './rules.ts';

/** The first delivery later than `after`. */
export const nextDelivery = (timetable: Timetable, timeZone: string, after: number): number => {
  for (let day = Math.floor(localAt(timeZone, after) / dayMs); ; day++) {
    const at = instantOf(timeZone, day * dayMs + timetable.hour * 3_600_000);
    if (at > after && isDeliveryDay(timetable, day)) return at;
  }
};
