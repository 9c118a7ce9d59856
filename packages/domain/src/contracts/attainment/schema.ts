import { z } from 'zod';
import { registerId } from '../../customers/register/schema.ts';
import { rule } from '../../input/rule.ts';
import { isPeriod } from './period.ts';

/** `2026Q3` is what people write, too. */
export const periodName = z
  .string()
  .transform((name) => name.replace(/^(\d{4})Q/, '$1-Q'))
  .refine(isPeriod, rule('input.period'));

/** Which contract, and which period of it. */
export const reportInput = z.strictObject({ contract: registerId, period: periodName });
export type ReportInput = z.infer<typeof reportInput>;
