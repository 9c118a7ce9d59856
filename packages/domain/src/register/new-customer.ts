import { z } from 'zod';
import { timeZone } from '../calendar/time-zone.ts';
import { reasonText } from '../reason/schema.ts';
import { planContractBody } from '../service-plan/schema.ts';
import { customerRow, registerId, siteRow } from './schema.ts';

/** The options of `perennial customer add`. */
export const newCustomer = z.object({
  id: registerId,
  name: customerRow.shape.name,
  site: registerId,
  siteName: siteRow.shape.name.optional(),
  timeZone: timeZone.default('Asia/Shanghai'),
  locale: customerRow.shape.locale,
  reason: reasonText,
  plan: z.string().default('standard'),
  ...planContractBody.pick({ from: true, to: true, fee: true, extraDay: true }).partial().shape,
});
