/**
 * What HTTP accepts as commands of a run. `edit-plan` and `reload`, which bring a plan, and `accept-risk`, which asks for signatures,
 * have routes of their own.
 */

import { z } from 'zod';
import { causedBy } from '../../../../contracts/entitlement/schema.ts';
import { rule } from '../../../../input/rule.ts';
import { text } from '../../../../input/text.ts';
import { reasonText } from '../../../../platform/reason/schema.ts';
import { isLimited } from '../rules.ts';
import type { MigrationCommandBodies, MigrationCommandName } from './rules.ts';

const note = text(1_000).optional();
/** As the plan names it. */
const table = text(200);

export const migrationBodies = {
  'start': z.strictObject({}),
  'pause': z.strictObject({ reason: reasonText }),
  'resume': z.strictObject({ note }),
  'throttle': z
    .strictObject({
      lanes: z
        .int()
        .min(1)
        .max(64)
        .optional()
        .describe('The number of concurrent workers, across all tables'),
      rowsPerSecond: z.int().min(1).max(10_000_000).optional().describe('The total for all workers'),
      off: z.boolean().optional().describe('true: remove the limit and follow the plan'),
      note,
    })
    .refine(({ off, ...limits }) => (off === true) !== isLimited(limits), {
      path: ['off'],
      ...rule('migration.throttleFields'),
    }),
  'abort': z.strictObject({
    reason: reasonText,
    skipBlocked: z
      .boolean()
      .optional()
      .describe('If an abort is blocked, continue it without the blocked step'),
  }),
  'retry': z.strictObject({ table: table.optional(), note }),
  'cutover': z.strictObject({
    checklist: z.array(text(200), rule('migration.checklistFormat')).max(200),
  }),
  'rollback': z.strictObject({ reason: reasonText, causedBy }),
  'request-sign-off': z.strictObject({}),
  'finish-hypercare': z.strictObject({ note }),
  'add-issue': z.strictObject({
    ticket: z.string().regex(/^T-\d{1,12}$/, rule('ticket.numberFormat')),
  }),
} satisfies {
  [N in Exclude<MigrationCommandName, 'edit-plan' | 'reload' | 'accept-risk'>]: z.ZodType<
    Loose<MigrationCommandBodies[N]>
  >;
};

/** Adds `undefined` to optional properties, as zod infers them. */
type Loose<T> = { [K in keyof T]: undefined extends T[K] ? T[K] | undefined : T[K] };

export type PostedMigrationCommand = keyof typeof migrationBodies;
