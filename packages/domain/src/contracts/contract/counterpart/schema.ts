import { z } from 'zod';
import { registerId } from '../../../customers/register/schema.ts';
import { rule } from '../../../input/rule.ts';
import { text } from '../../../input/text.ts';
import { duration, positiveMs } from '../duration/schema.ts';

/** Who answers for a module on both sides, as written; `*` is every module without a row of its own. */
export const counterpartFile = z.strictObject({
  module: z.union([z.literal('*'), registerId], rule('contract.counterpartModule')),
  vendor: z.strictObject({ person: registerId }),
  customer: z.strictObject({ name: text(100), email: z.email().optional(), phone: text(40).optional() }),
  escalation: z
    .array(
      z.strictObject({
        to: z.union([z.strictObject({ person: registerId }), z.strictObject({ role: text(40) })], {
          error: 'name { person: <id> } or { role: <name> }',
        }),
        /** Exactly one of the two. */
        after: duration.optional(),
        afterMs: positiveMs.optional(),
      }),
    )
    .max(20)
    .default([]),
});
export type CounterpartFile = z.infer<typeof counterpartFile>;
