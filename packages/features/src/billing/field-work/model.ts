/** The requests of remote sessions and visits. */

import { registerId } from '@perennial/domain/customers/register/id';
import { closed } from '@perennial/domain/input/closed';
import { rule } from '@perennial/domain/input/rule';
import { text } from '@perennial/domain/input/text';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { z } from 'zod';
import { consentChannels, itemResults, maxChecklistItems, signatureArea } from './rules.ts';

const instant = z.iso.datetime({ offset: true, ...rule('input.timestamp') }).transform(Date.parse);
const at = instant.optional().describe('When it happened, if that was earlier. Default: now');
const hash = z
  .string()
  .regex(/^[0-9a-f]{64}$/)
  .describe('The `reportHash` of the report that the signer was shown');
const report = { summary: text(4000), followUp: text(2000).optional() };

export const requestSession = closed({ tool: text(60), purpose: text(500) });

export const sessionBodies = {
  'consent': closed({}),
  'decline': closed({}),
  'record-consent': closed({ name: text(100), via: z.enum(consentChannels), at }),
  'start': closed({ at }),
  'end': closed({ summary: text(4000), at }),
  'cancel': closed({ reason: reasonText }),
};

export const dispatchVisit = closed({
  engineer: registerId,
  purpose: text(500),
  requestedAt: instant.optional().describe('When the customer asked for the visit. Default: now'),
  plannedAt: instant.optional(),
  checklist: z.array(text(200)).max(maxChecklistItems).optional().describe('Default: the standard checklist'),
});

const stroke = z
  .array(z.int().min(0).max(signatureArea.width))
  .min(2)
  .max(2000)
  .refine((points) => points.length % 2 === 0, rule('fieldWork.badStroke'));

export const visitBodies = {
  'reassign': closed({ engineer: registerId, plannedAt: instant.optional(), reason: reasonText }),
  'check-in': closed({ at }),
  'checklist': closed({
    item: z.int().min(0).describe('The position in `checklist`, from 0'),
    result: z.enum(itemResults),
    note: text(500).optional(),
  }),
  'check-out': closed({ ...report, at }),
  'revise': closed({ ...report, reason: reasonText }),
  'sign': closed({ hash }),
  'sign-on-site': closed({ hash, name: text(100), strokes: z.array(stroke).min(1).max(100) }),
  'dispute': closed({ reason: reasonText }),
  'cancel': closed({ reason: reasonText }),
};

export type Bodies<Schemas extends Record<string, z.ZodType>> = {
  [N in keyof Schemas]: z.output<Schemas[N]>;
};
