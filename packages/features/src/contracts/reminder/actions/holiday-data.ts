/** Mails administrators before a calendar's holiday data ends, and once more when it has ended. */

import { holidayDataText } from '@perennial/compose/holiday-data';
import { holidayWarningDays } from '@perennial/domain/contracts/calendar/coverage';
import { holidayDataEnds } from '@perennial/store/contracts/holiday/data-end';
import {
  type AdministratorStore,
  notifyAdministrators,
} from '@perennial/store/platform/notification/notify-administrators';
import type { Store } from '../../../store.ts';

type Deps = { store: AdministratorStore & Pick<Store, 'calendars'>; now: () => number };

/** Days left at which a mail is sent; -1 is the first day without data. */
const stages = [-1, 7, 30, holidayWarningDays];

export const warnOfHolidayData = async ({ store, now }: Deps): Promise<void> => {
  for (const tenant of await store.calendars.tenants()) {
    for (const end of await holidayDataEnds(store, tenant, now())) {
      const stage = stages.find((days) => end.daysLeft <= days);
      if (stage === undefined) continue;
      await notifyAdministrators(store, {
        id: `holidays/${tenant}/${end.calendar}/${end.missingYear}.${stage}`,
        tenant,
        about: end.calendar,
        now: now(),
        text: (locale) => holidayDataText(end, locale),
      });
    }
  }
};
