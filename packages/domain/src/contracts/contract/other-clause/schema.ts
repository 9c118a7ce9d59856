import { z } from 'zod';
import { reminderIntervals } from '../rules.ts';

export const otherClauseFile = z.strictObject({
  title: z.string().trim().min(1).max(100),
  text: z.string().trim().min(1).max(2000),
  reminder: z.strictObject({ on: z.iso.date(), every: z.enum(reminderIntervals).optional() }).optional(),
});
