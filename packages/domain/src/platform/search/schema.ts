import { z } from 'zod';
import { searchKinds } from './rules.ts';

export const maxQueryLength = 1_000;
export const maxResults = 100;

export const searchQuerySchema = z.strictObject({
  q: z
    .string()
    .trim()
    .min(1)
    .max(maxQueryLength)
    .describe('Words, a code or a whole question. There are no operators.'),
  kind: z.enum(searchKinds).optional().describe('Default: both kinds, in one ranking.'),
  limit: z.coerce.number().int().min(1).max(maxResults).default(20),
});
