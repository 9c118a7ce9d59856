import { closed } from '@perennial/domain/input/closed';
import { text } from '@perennial/domain/input/text';
import { maxReason } from '@perennial/domain/platform/reason/schema';
import { date } from '@perennial/domain/platform/record/schema';
import { z } from 'zod';

export const renewalBody = closed({
  fee: z.int().min(1).max(1e13).describe('Of one year, in minor units'),
  from: date.optional().describe('Default: the day after the contract ends'),
  to: date.optional().describe('Default: a term of one year'),
  title: text(200).optional().describe('Default: the old title with the new year, and without its number'),
  onPaper: z
    .boolean()
    .default(false)
    .describe('It is already agreed, so the next contract is created at once'),
});
export type RenewalInput = z.infer<typeof renewalBody>;

export const lossBody = closed({ note: text(maxReason).optional().describe('For staff only') });
