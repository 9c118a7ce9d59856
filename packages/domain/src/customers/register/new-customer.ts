import { defaultTimeZone } from '@perennial/messages/format/zone';
import { z } from 'zod';
import { timeZone } from '../../contracts/calendar/time-zone.ts';
import { reasonText } from '../../platform/reason/schema.ts';
import { planContractBody } from '../service-plan/schema.ts';
import { customerRow, registerId, siteRow } from './schema.ts';

/** The options of `perennial customer add`. */
export const newCustomer = z.object({
  id: registerId,
  name: customerRow.shape.name,
  site: registerId,
  siteName: siteRow.shape.name.optional(),
  timeZone: timeZone.default(defaultTimeZone),
  locale: customerRow.shape.locale,
  reason: reasonText,
  ownerName: z.string().trim().min(1).max(100).optional(),
  ownerEmail: z.email().max(100).optional(),

  ...planContractBody.pick({ plan: true, from: true, to: true, fee: true, extraDay: true }).partial().shape,
});

/** Missing IDs are generated. With `from`, a contract is created too. */
export const newCustomerBody = z.strictObject(
  newCustomer.omit({ reason: true }).partial({ id: true, site: true }).shape,
);
