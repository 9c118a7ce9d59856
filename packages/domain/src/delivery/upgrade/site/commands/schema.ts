/** HTTP bodies of site commands. */

import { z } from 'zod';
import { causedBy } from '../../../../contracts/entitlement/schema.ts';
import { rule } from '../../../../input/rule.ts';
import { text } from '../../../../input/text.ts';
import { reasonText } from '../../../../platform/reason/schema.ts';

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
  'postpone': z.strictObject({
    until: z
      .union([z.iso.date(), z.iso.datetime({ offset: true, local: true })], rule('input.dateOrTime'))
      .describe('A date or a time. Without an offset, it is in the site’s time zone'),
    reason: reasonText.optional().describe('Internal. The customer is told only the new time'),
  }),
  'extend-window': z.strictObject({
    until: z.iso.datetime({ offset: true, ...rule('input.timestamp') }).transform((iso) => Date.parse(iso)),
    reason: reasonText,
  }),
};
