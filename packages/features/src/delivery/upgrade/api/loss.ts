/** The loss of a rollback in responses. */

import { verdicts } from '@perennial/domain/delivery/migration/verdict/rules';
import { type Loss, objectChanges } from '@perennial/domain/delivery/upgrade/loss/rules';
import { lossLines } from '@perennial/domain/delivery/upgrade/loss/text';
import { rollbackCauses } from '@perennial/domain/delivery/upgrade/site/rules';
import { actorSchema } from '@perennial/feature-kit/http/schemas';
import { messagesFor } from '@perennial/messages/message';
import { evidenceFields, instant, messagesField, model, reasonFields } from '@perennial/service-kit/response';
import { z } from 'zod';

const tableLosses = z.array(
  z.object({
    name: z.string(),
    before: z.number(),
    now: z.number(),
    written: z.number().optional().describe('Rows inserted or updated. Absent if the database cannot tell.'),
    counts: z
      .object({
        added: z.number(),
        changed: z.number(),
        deleted: z.number(),
        atLeast: z.literal(true).optional(),
      })
      .optional(),
    columns: z.array(z.string()).optional(),
  }),
);

export const lossSchema = model('RollbackLoss', {
  since: instant,
  countedAt: instant,
  addedOnly: z.literal(true).optional(),
  tables: tableLosses,
  moreTables: z.number().optional(),
  objects: z
    .array(z.object({ type: z.string(), name: z.string(), change: z.enum(objectChanges) }))
    .optional(),
  moreObjects: z.number().optional(),
  volatile: tableLosses.optional(),
  files: z
    .object({ added: z.number(), changed: z.number(), removed: z.number(), paths: z.array(z.string()) })
    .optional(),
  unknown: z.array(z.string()).describe('What could not be counted'),
  backup: z.string().optional(),
  discards: z.array(z.string()).optional().describe('The same in sentences'),
  ...messagesField,
});

export const safetyCopySchema = model('SafetyCopy', {
  at: instant,
  location: z.string().optional().describe('Absent if the rollback went on without a copy'),
  caveats: z.array(z.string()).describe('What the copy lacks, what only it holds, or why there is none'),
  removedAt: instant.optional().describe('When the site’s retention removed it from `location`'),
  ...messagesField,
});

export const heldRollbackSchema = model('HeldRollback', {
  cause: z.enum(rollbackCauses),
  ...reasonFields,
  calledAt: instant,
  by: actorSchema.optional(),
  now: z.boolean(),
  loss: lossSchema.optional().describe('Absent while it is being counted'),
  approval: z.string().optional(),
});

export const comparisonSchema = z.object({ verdict: z.enum(verdicts), ...evidenceFields });

export const lossView = <L extends Loss>(loss: L): L => ({
  ...loss,
  discards: lossLines(loss).map(({ message }) => message),
  ...messagesFor(lossLines(loss)),
});

export const withLossView = <R extends { loss?: Loss }>(rollback: R | undefined): R | undefined =>
  rollback?.loss ? { ...rollback, loss: lossView(rollback.loss) } : rollback;
