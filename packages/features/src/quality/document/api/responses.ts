import { articleLanguages } from '@perennial/domain/desk/article/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { dayAt } from '@perennial/domain/time/china';
import { instant, model, type ViewOf } from '@perennial/service-kit/response';
import { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';
import { openCauses } from '../../training/actions/causes.ts';
import { audienceSchema, stampSchema } from '../../training/api/index.ts';
import {
  type ControlledDocument,
  type DocumentRevision,
  documentStates,
  documentTypes,
  latestOf,
  shownOf,
  stateOf,
} from '../rules.ts';

export const tag = 'Controlled documents';

const signoff = z.object({ by: z.string(), name: z.string(), at: instant, approval: z.string() }).optional();

export const revisionSchema = model('DocumentRevision', {
  number: z.number(),
  state: z.enum(documentStates),
  title: z.string(),
  language: z.enum(articleLanguages),
  sha256: z.string().describe('Of the text, or of the file'),
  file: z.object({ name: z.string(), type: z.string(), bytes: z.number() }).optional(),
  text: z.string().optional().describe('Markdown. Only when one revision is requested'),
  summary: z.string(),
  causes: z.array(z.string()),
  retraining: z.boolean(),
  edited: stampSchema,
  authors: z.array(z.string()).optional().describe('Everybody who has edited it. They cannot sign it'),
  review: signoff,
  approval: signoff,
  returned: stampSchema.optional().describe('Why it is a draft again'),
  waitsFor: z.string().optional().describe('The approval that must be signed next'),
  effectiveOn: z.string().optional(),
  effectiveAt: instant.optional(),
  retiredAt: instant.optional(),
  keepUntil: z.string().optional(),
  withdrawal: stampSchema.optional(),
  destruction: stampSchema.optional(),
});

export const documentSchema = model('ControlledDocument', {
  no: z.string(),
  type: z.enum(documentTypes),
  title: z.string(),
  state: z.enum(documentStates),
  revision: z.number().describe('The effective revision, or else the last one'),
  revisions: z.array(revisionSchema).describe('In order. A list has only the shown and the last one'),
  control: z
    .object({
      owner: z.string(),
      audience: audienceSchema,
      dueDays: z.number(),
      reviewMonths: z.number(),
      keepYears: z.number(),
      reviewOn: z.string().optional(),
      needsReview: z.boolean().describe('The review date has come, or a release or regulation waits for it'),
      openCauses: z.array(z.string()),
      reviews: z.array(stampSchema.extend({ revision: z.number(), causes: z.array(z.string()) })),
    })
    .optional()
    .describe('For the vendor’s staff'),
  rev: z.number(),
});

/** A change record belongs to one customer, so no customer is shown its number. */
export const revisionView = (
  { customer }: Scope,
  revision: DocumentRevision,
): z.output<typeof revisionSchema> => {
  const { content, submission, reviewed, state } = revision;
  return {
    ...revision,
    ...content,
    state: stateOf(revision),
    returned: state === 'draft' ? reviewed : undefined,
    review: submission?.review,
    approval: submission?.approval,
    waitsFor: submission?.waitsFor,
    causes: content.causes.filter((cause) => customer === undefined || !cause.startsWith('change/')),
  };
};

export const documentViewer = async ({ store, now }: IntakeDeps, scope: Scope, inFull = true) => {
  const causes = scope.customer === undefined ? await openCauses(store, scope) : undefined;
  return (document: ControlledDocument): ViewOf<typeof documentSchema> => {
    const shown = shownOf(document);
    const revisions = inFull ? document.revisions : [...new Set([shown, latestOf(document)])];
    const open = causes?.ofDocument(document) ?? [];
    const needsReview =
      document.reviewOn !== undefined && (open.length > 0 || document.reviewOn <= dayAt(now()));
    return {
      ...document,
      title: shown.content.title,
      state: stateOf(shown),
      revision: shown.number,
      revisions: revisions.map((one) => revisionView(scope, one)),
      control: causes && { ...document, openCauses: open, needsReview },
    };
  };
};
