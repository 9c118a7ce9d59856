/** What the API accepts for controlled documents. */

import { registerId } from '@perennial/domain/customers/register/id';
import { audience, causes } from '@perennial/domain/delivery/distribution/schema';
import { articleLanguages, maxBodyLength } from '@perennial/domain/desk/article/rules';
import { closed } from '@perennial/domain/input/closed';
import { rule } from '@perennial/domain/input/rule';
import { text } from '@perennial/domain/input/text';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { date } from '@perennial/domain/platform/record/schema';
import { z } from 'zod';
import { documentTypes, signerRoles } from './rules.ts';

const sha256 = z.string().regex(/^[0-9a-f]{64}$/, rule('input.sha256'));

const content = {
  title: text(200),
  language: z.enum(articleLanguages),
  text: text(maxBodyLength).describe('Markdown. Give either this or `file`'),
  file: sha256.describe('The SHA-256 of an uploaded attachment'),
  summary: text(1_000).describe('What has changed, and why'),
  causes,
  retraining: z.boolean().describe('Whether courses that teach it must be taken again. Default: true'),
  effectiveOn: date.nullable().describe('Default: as soon as it is approved'),
};

const settings = {
  type: z.enum(documentTypes),
  owner: registerId,
  audience,
  dueDays: z.int().min(1).max(365).describe('Days that a reader has to confirm. Default: 14'),
  reviewMonths: z.int().min(1).max(60).describe('Months between periodic reviews. Default: 12'),
  keepYears: z.int().min(2).max(100).describe('Years to keep a replaced revision. Default: 10'),
};

const optional = <Shape extends z.ZodRawShape>(shape: Shape) => z.object(shape).partial().shape;

const rev = z
  .int()
  .positive()
  .optional()
  .describe('The `rev` as you last read it. Refused if it has changed');

export const newDocument = closed({
  ...optional({ ...content, ...settings }),
  title: content.title,
  type: settings.type,
});
export type NewDocument = z.output<typeof newDocument>;
export const documentEdit = closed({ ...optional(content), rev });
export type DocumentEdit = z.output<typeof documentEdit>;
export const documentSettings = closed({ ...optional(settings), rev, reason: reasonText });

export const stepBodies = {
  submit: closed({
    rev,
    reviewer: z.enum(signerRoles).default('lead').describe('The role that signs the review'),
    approver: z.enum(signerRoles).default('qa').describe('The role that signs the approval'),
  }),
  recall: closed({ rev, reason: reasonText }),
  discard: closed({ rev, reason: reasonText }),
  withdraw: closed({ rev, reason: reasonText }),
  review: closed({ rev, reason: reasonText, causes }),
  destroy: closed({ rev, reason: reasonText, revision: z.int().positive() }),
};

export const readingBody = closed({
  revision: z.int().positive().describe('The revision that you have read'),
});
