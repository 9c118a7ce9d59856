/** What the API accepts for articles. */
import { z } from 'zod';
import { registerId } from '../../customers/register/id.ts';
import { range } from '../../delivery/release/versions.ts';
import { closed } from '../../input/closed.ts';
import { rule } from '../../input/rule.ts';
import { text } from '../../input/text.ts';
import { reasonText } from '../../platform/reason/schema.ts';
import {
  articleLanguages,
  articleStates,
  imagesOf,
  maxBodyLength,
  maxImages,
  visibilities,
} from './rules.ts';

const distinct = (item: z.ZodString, max: number) =>
  z
    .array(item)
    .max(max)
    .default([])
    .transform((items) => [...new Set(items)]);

const content = {
  title: text(200),
  body: text(maxBodyLength)
    .refine((body) => imagesOf(body).length <= maxImages, rule('article.tooManyImages', { max: maxImages }))
    .describe('Markdown. To show an uploaded image, write `![text](attachment:SHA256)`.'),
  language: z.enum(articleLanguages).default('zh-CN'),
  visibility: z.enum(visibilities).default('internal'),
  modules: distinct(registerId, 50),
  roles: distinct(text(40), 20).describe('The jobs that it is written for'),
  versions: range.optional().describe('A range of product versions, such as `>=1.2 <2`'),
  source: closed({ path: text(1_000), hash: text(64) })
    .optional()
    .describe('For imports: the file that it comes from, and a hash of its content'),
};

const ticket = text(40).optional();
const rev = z.int().positive().describe('The `rev` of the article as you last read it');
const reviewOn = z.iso.date().optional().describe('When to check it again. Default: in a year');

export const newArticle = closed({
  ...content,
  ticket: ticket.describe('The solved ticket that it is made from'),
});
export const articleEdit = closed({
  ...content,
  rev,
  summary: text(500).optional().describe('What this revision changes'),
});
export const articleCheck = closed({ text: z.string().max(maxBodyLength + 201), ticket });
export const articleVote = closed({ ticket: ticket.describe('The ticket that it solved, if there is one') });

export const stepBodies = {
  submit: closed({ rev }),
  publish: closed({
    rev,
    reviewOn,
    acceptFindings: z
      .boolean()
      .optional()
      .describe('Publish it to customers although personal details were flagged'),
  }),
  return: closed({ rev, reason: reasonText }),
  discard: closed({ rev }),
  withdraw: closed({ rev, reason: reasonText }),
  confirm: closed({ rev, reviewOn }),
};
export type ArticleStep = keyof typeof stepBodies;

export const articleQuery = z.strictObject({
  state: z.enum(articleStates).optional().describe('Default: all but `withdrawn`'),
  module: text(63).optional(),
  version: text(60).optional(),
  role: text(40).optional(),
  language: z.enum(articleLanguages).optional(),
  visibility: z.enum(visibilities).optional(),
  needsReview: z
    .literal('true')
    .optional()
    .describe('Only those past their review date or flagged by a release'),
  release: text(130).optional().describe('Only those that this release has flagged, such as `erp@1.3.0`'),
  limit: z.coerce.number().int().min(1).max(200).default(50),
  cursor: z.string().max(4_000).optional(),
});
export type ArticleQuery = z.output<typeof articleQuery>;
