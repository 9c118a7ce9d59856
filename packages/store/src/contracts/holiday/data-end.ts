import { type HolidayCoverage, holidayCoverage } from '@perennial/domain/contracts/calendar/coverage';
import { systemActor } from '@perennial/domain/scope/rules';
import type { PlatformStore } from '../../open.ts';

export type HolidayDataEnd = HolidayCoverage & { calendar: string };

/**
 * When the holiday data of each of a vendor's calendars ends, soonest first. Calendars without dated holidays are left
 * out. `store.calendars.tenants()` lists the vendors.
 */
export const holidayDataEnds = async (
  { calendars }: Pick<PlatformStore, 'calendars'>,
  tenant: string,
  now: number,
): Promise<HolidayDataEnd[]> =>
  (await calendars.list({ tenant, actor: systemActor, requestId: 'holiday-data' }))
    .flatMap((calendar) => {
      const coverage = holidayCoverage(calendar, now);
      return coverage ? [{ calendar: calendar.id, ...coverage }] : [];
    })
    .sort((a, b) => a.daysLeft - b.daysLeft);
