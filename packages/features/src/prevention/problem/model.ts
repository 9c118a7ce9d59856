/** What the API accepts for problems. */

import { registerId } from '@perennial/domain/customers/register/id';
import { closed } from '@perennial/domain/input/closed';
import { rule } from '@perennial/domain/input/rule';
import { text } from '@perennial/domain/input/text';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { date } from '@perennial/domain/platform/record/schema';
import { isoInstant } from '@perennial/domain/time/schema';
import { z } from 'zod';
import { causeCategories, problemActionKinds, problemLimits } from './rules.ts';

const tickets = z.array(text(40)).max(problemLimits.incidents);
const category = z.enum(causeCategories);

export const problemBodies = {
  open: closed({ title: text(200), owner: registerId.optional(), tickets: tickets.default([]) }),
  edit: closed({
    title: text(200).optional(),
    owner: registerId.optional(),
    workaround: text(10_000).optional(),
    statement: text(2_000)
      .optional()
      .describe('For the customers concerned. It must not name another customer'),
  }).refine((body) => Object.keys(body).length > 0, {
    path: ['title'],
    ...rule('record.nothingToChange', { fields: ['title', 'owner', 'workaround', 'statement'] }),
  }),
  link: closed({ tickets: tickets.min(1) }),
  unlink: closed({ ticket: text(40), reason: reasonText }),
  note: closed({ at: isoInstant, text: text(1_000) }),
  cause: closed({
    category,
    summary: text(2_000),
    whys: z.array(text(500)).max(10).optional().describe('Each answer explains the one before'),
    factors: z
      .array(closed({ category, text: text(500) }))
      .max(20)
      .optional(),
  }).refine(({ whys = [], factors = [] }) => whys.length + factors.length > 0, {
    path: ['whys'],
    ...rule('problemRecord.method'),
  }),
  knownError: closed({
    title: text(200),
    symptoms: text(5_000),
    workaround: text(10_000),
    language: z.enum(['zh-CN', 'en']).default('zh-CN'),
    visibility: z.enum(['internal', 'public']).default('public'),
  }),
  action: closed({
    kind: z.enum(problemActionKinds),
    what: text(500).describe('The contract’s customer reads it'),
    owner: registerId,
    dueOn: date,
    contract: registerId.optional().describe('Needed if the incidents are of several contracts'),
  }),
  accept: closed({ owner: registerId.optional() }),
  resolve: closed({
    observeDays: z.int().min(1).max(365).default(30).describe('After so many days the effect is checked'),
  }),
  reasoned: closed({ reason: reasonText }),
};
