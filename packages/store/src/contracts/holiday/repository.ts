import type { HolidaySetName, HolidaySetYear } from '@perennial/domain/contracts/calendar/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';

/** Holiday notices a tenant has imported; the ones shipped with the product are not among them. */
export const holidayRepository = ({ rows }: StoreContext) => ({
  /** Every version of every year. */
  async list({ tenant }: Scope, set: HolidaySetName): Promise<HolidaySetYear[]> {
    const found = await rows.holidays.find({ tenant, set }).sort({ _id: 1 }).toArray();
    return found.map((row) => row.notice);
  },
});
