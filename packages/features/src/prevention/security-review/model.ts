import { registerId } from '@perennial/domain/customers/register/id';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { closed } from '@perennial/domain/input/closed';
import { rule } from '@perennial/domain/input/rule';
import { text } from '@perennial/domain/input/text';
import { isoInstant } from '@perennial/domain/time/schema';
import { z } from 'zod';
import { hasUniqueIds, sqlText } from '../backup-policy/model.ts';

export const decisions = ['confirm', 'revoke'] as const;
export type Decision = (typeof decisions)[number];
export const maxAccounts = 2_000;

const days = z.int().min(1).max(731);
const role = z.string().regex(/^[^'\\\0]{1,63}$/, rule('review.role'));

export const securityShape = {
  everyDays: days.default(92),
  accounts: sqlText
    .optional()
    .describe('Returns each account’s name, and optionally a description. Default: login roles'),
  checks: z
    .array(closed({ id: registerId, name: text(200).optional(), query: sqlText }))
    .max(30)
    .refine(hasUniqueIds, rule('recovery.duplicateId'))
    .optional()
    .describe('Each replaces the default check of its id, or adds one. A row is a finding: subject, detail'),
  conflicts: z
    .array(closed({ role, with: role }))
    .max(50)
    .optional()
    .describe('Database roles that nobody may hold together'),
  patchDays: closed({ critical: days, high: days, medium: days, low: days }).partial().optional(),
};
export type SecuritySettings = z.output<z.ZodObject<typeof securityShape>>;

export const decisionsBody = closed({
  decisions: z
    .array(closed({ account: z.string().max(200), decision: z.enum(decisions) }))
    .min(1)
    .max(maxAccounts),
});

export const incidentBody = closed({
  title: text(200),
  description: text(20_000),
  detectedAt: isoInstant.describe('The regulatory clocks count from this time'),
  level: z.enum(levels).default('P1'),
  clocks: z
    .array(text(63))
    .max(20)
    .optional()
    .describe('Default: every regulatory clock of the contract that can be attached'),
});
export type Incident = z.output<typeof incidentBody>;
