import { z } from 'zod';
import { rule } from '../../../input/rule.ts';
import { milliPct, percent } from '../credit/schema.ts';

export const taxFile = z.union(
  [z.strictObject({ percent }), z.strictObject({ milliPct })],
  rule('contract.tax'),
);

const on = z.iso.date();

export const paymentScheduleFile = z
  .array(z.union([z.strictObject({ on, percent }), z.strictObject({ on, milliPct })], rule('contract.share')))
  .min(1)
  .max(120);
export type PaymentScheduleFile = z.infer<typeof paymentScheduleFile>;
