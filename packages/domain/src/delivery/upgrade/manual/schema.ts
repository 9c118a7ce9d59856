import { z } from 'zod';
import { closed } from '../../../input/closed.ts';
import { milliseconds } from '../../../input/milliseconds.ts';
import { rule } from '../../../input/rule.ts';
import { performerRoles } from './rules.ts';

const words = z.string().trim().min(1, rule('input.notEmpty')).max(4_000);

/** A plain string serves both languages. */
export const inBoth = (text: z.ZodString) =>
  z.union([text.transform((both) => ({ zh: both, en: both })), closed({ zh: text, en: text })]);

export const instruction = closed({ role: z.enum(performerRoles), instruction: inBoth(words) });

export const manualProbe = closed({
  kind: z.literal('manual'),
  ...instruction.shape,
  timeoutMs: milliseconds.optional(),
});

export const manualQuery = closed({
  ...manualProbe.shape,
  instruction: inBoth(words).optional(),
  query: z.string().trim().min(1).max(20_000).optional(),
}).refine((probe) => probe.query ?? probe.instruction, rule('manual.queryRequired'));

const sha256 = z.string().regex(/^[0-9a-f]{64}$/);

export const resultFile = z.strictObject({ sha256, name: z.string().trim().min(1).max(200) });

export const reportBody = z.strictObject({
  result: z
    .enum(['passed', 'failed'])
    .describe('For a version or a result file, `passed` means that it was read. Perennial compares it.'),
  note: z.string().trim().max(2_000).optional().describe('Required for a failure or a correction'),
  value: z
    .string()
    .trim()
    .max(200)
    .optional()
    .describe('The version, or the location of the backup before a rollback'),
  file: resultFile
    .extend({ modifiedAt: z.int().optional().describe('Epoch ms') })
    .optional()
    .describe('The attachment with an invariant’s result'),
  isFresh: z
    .boolean()
    .optional()
    .describe('Confirms that a file identical to an earlier one is a new export'),
  attachments: z.array(sha256).max(10).optional(),
});
export type ReportBody = z.output<typeof reportBody>;
