/** HTTP bodies of site commands. */

import { z } from 'zod';
import { causedBy } from '../../../entitlement/schema.ts';
import { rule } from '../../../input/rule.ts';
import { reasonText } from '../../../reason/schema.ts';

const text = (max: number) => z.string().trim().min(1).max(max);

export const siteBodies = {
  'skip': z.strictObject({ reason: reasonText }),
  'retry': z.strictObject({
    note: text(1_000).optional(),
    runAgain: z
      .boolean()
      .optional()
      .describe('Run an installation or migration again although it may have taken effect'),
  }),
  'rollback': z.strictObject({
    reason: reasonText,
    causedBy,
    now: z.boolean().optional().describe('Do not wait for the next maintenance window'),
  }),
  'keep': z.strictObject({ reason: reasonText }),
  'release-writers': z.strictObject({ reason: reasonText }),
  'accept': z.strictObject({ finding: text(400), reason: reasonText }),
  'extend-window': z.strictObject({
    until: z.iso.datetime({ offset: true, ...rule('input.timestamp') }).transform((iso) => Date.parse(iso)),
    reason: reasonText,
  }),
};
