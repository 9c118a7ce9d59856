import { performerRoles } from '@perennial/domain/delivery/upgrade/manual/rules';
import { requirementRisks } from '@perennial/domain/quality/requirement/rules';
import { localizedTextSchema } from '@perennial/feature-kit/http/schemas';
import { instant, messageFields, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { evidenceStates } from '../junit/rules.ts';
import { editableFields } from '../messages.ts';
import { changeKinds } from '../rules/plan.ts';

export const tag = 'Requirements';

const named = {
  key: z.string(),
  customer: z.string().optional().describe('Set if it is one customer’s own'),
  title: localizedTextSchema,
  module: z.string(),
  risk: z.enum(requirementRisks),
};

export const requirementSchema = model('Requirement', {
  id: z.string(),
  product: z.string(),
  ...named,
  tables: z.array(z.string()),
  interfaces: z.array(z.string()),
  customizations: z.array(z.string()),
  regulation: z.string().optional(),
  tests: z.array(
    z.object({
      id: z.string(),
      kind: z.enum(['manual', 'probe', 'junit']),
      expected: localizedTextSchema,
      writes: z.boolean().optional(),
      role: z.enum(performerRoles).optional(),
      instruction: localizedTextSchema.optional(),
      case: z.string().optional(),
      probe: z.record(z.string(), z.unknown()).optional().describe('Not shown to customers'),
      expect: z.object({ min: z.number(), max: z.number(), equals: z.string() }).partial().optional(),
    }),
  ),
  retired: z.object({ at: instant, reason: z.string().optional() }).optional(),
});

export const listSchema = model('RequirementList', {
  items: z.array(requirementSchema),
  products: z.array(z.string()).describe('All known products, whatever the filter'),
  modules: z
    .array(z.object({ id: z.string(), name: localizedTextSchema }))
    .describe('Those that a release can name'),
  intendedUses: z.array(
    z.object({ product: z.string(), customer: z.string().optional(), text: localizedTextSchema }),
  ),
});

const messages = z.array(z.object({ message: z.string(), ...messageFields }));

export const savedSchema = model('SavedRequirements', {
  product: z.string(),
  dryRun: z.boolean().optional(),
  items: z.array(
    z.object({
      id: z.string(),
      ...named,
      tests: z.number(),
      change: z.enum(changeKinds),
      fields: z.array(z.enum(editableFields)).describe('Those that an update changes'),
    }),
  ),
  intendedUse: z.enum(changeKinds).optional(),
  warnings: messages,
  ignored: messages.describe('The parts of a sheet that were not read'),
});

const upload = {
  file: z.object({ name: z.string(), sha256: z.string() }),
  uploadedBy: z.string(),
  uploadedAt: instant,
  cases: z.object({ passed: z.number(), failed: z.number(), skipped: z.number() }),
  notPassed: z.array(z.string()).describe('The first ten cases that failed or were skipped'),
};

export const reportSchema = model('TestReport', upload);

export const evidenceSchema = model('VendorEvidence', {
  files: z.array(reportSchema).describe('Oldest first. Empty for customers.'),
  tests: z.array(
    z.object({
      ...named,
      test: z.string(),
      case: z.string(),
      state: z
        .enum(evidenceStates)
        .describe('`missing`: no case matches. `retested`: it passed only in a later file.'),
      results: z.array(z.object({ ...upload, verdict: z.enum(['passed', 'failed', 'inconclusive']) })),
    }),
  ),
  uncounted: z
    .array(z.object({ key: z.string(), cause: z.enum(['unknown', 'unlinked']), case: z.string() }))
    .describe(
      'Keys that cases name without counting for them, each with one such case. Empty for customers.',
    ),
});
