/** When a plan's checks are due. Temporal's Schedule starts them; this says which one it was, and which were missed. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { localAt } from '@perennial/domain/contracts/calendar/zone';
import type { HealthCheckPlan } from '../rules.ts';

type Timetable = Pick<HealthCheckPlan, 'every' | 'day' | 'hour' | 'timeZone'>;

const isDueOn = ({ every, day }: Timetable, date: Date): boolean =>
  every === 'week'
    ? date.getUTCDay() === day % 7
    : date.getUTCDate() === day && (every === 'month' || date.getUTCMonth() % 3 === 0);

const search = (plan: Timetable, now: number, direction: 1 | -1): number => {
  const { timeZone, hour } = plan;
  const offsetAt = (at: number): number => localAt(timeZone, at) - at;
  for (let day = Math.floor(localAt(timeZone, now) / dayMs); ; day += direction) {
    if (!isDueOn(plan, new Date(day * dayMs))) continue;
    const local = day * dayMs + hour * 3_600_000;
    const at = local - offsetAt(local - offsetAt(local));
    if (direction === 1 ? at > now : at <= now) return at;
  }
};

export const lastDue = (plan: Timetable, now: number): number => search(plan, now, -1);
export const nextDue = (plan: Timetable, now: number): number => search(plan, now, 1);
