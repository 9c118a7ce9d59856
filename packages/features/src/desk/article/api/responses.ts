import { detailKinds } from '@perennial/domain/desk/article/personal-details';
import { articleLanguages, articleStates, visibilities } from '@perennial/domain/desk/article/rules';
import { revisionStates, revisionSteps } from '@perennial/domain/platform/revision/rules';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

const properties = {
  title: z.string(),
  language: z.enum(articleLanguages),
  visibility: z.enum(visibilities),
  modules: z.array(z.string()),
  roles: z.array(z.string()),
  versions: z.string().optional(),
};

export const contentSchema = model('ArticleContent', { ...properties, body: z.string() });

const stamp = model('RevisionStamp', { by: z.string(), at: instant, note: z.string().optional() });

export const revisionSchema = model('ArticleRevision', {
  number: z.number(),
  state: z.enum(revisionStates),
  content: contentSchema,
  edited: stamp,
  reviewed: stamp.optional(),
});

export const detailSchema = model('PersonalDetail', { kind: z.enum(detailKinds), text: z.string() });

/** Customers get none of the optional fields below `publishedAt`. */
export const summarySchema = model('ArticleSummary', {
  no: z.string(),
  state: z.enum(articleStates),
  ...properties,
  solved: z.number().describe('How often readers said that it solved their problem'),
  publishedAt: instant.optional(),
  updatedAt: instant.optional(),
  owner: z.string().optional(),
  source: z
    .object({ path: z.string(), hash: z.string(), isEdited: z.boolean().optional() })
    .optional()
    .describe('The file that it was imported from, and whether somebody has edited the article since'),
  pending: z.enum(['draft', 'in-review']).optional().describe('The state of its unpublished revision'),
  reviewOn: z.string().optional(),
  needsReview: z.boolean().optional(),
  releases: z
    .array(z.string())
    .optional()
    .describe('Releases that have changed its modules since its last review'),
});

export const articleSchema = model('Article', {
  ...summarySchema.shape,
  body: z.string(),
  editorial: z
    .object({
      rev: z.number(),
      ticket: z.string().optional(),
      latest: revisionSchema,
      published: revisionSchema.optional(),
      allowed: z.array(z.enum(revisionSteps)),
      findings: z.array(detailSchema).describe('Personal details in the unpublished revision'),
    })
    .optional()
    .describe('For the vendor’s staff only'),
});

export const hitSchema = model('Suggestion', { no: z.string(), title: z.string(), snippet: z.string() });

export const missSchema = model('SearchMiss', {
  query: z.string(),
  count: z.number(),
  byCustomers: z.number(),
  lastAt: instant,
});
