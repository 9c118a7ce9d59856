import { releaseKinds, releaseStates } from '@perennial/domain/delivery/release/rules';
import { mayChange } from '@perennial/domain/delivery/site-data/schema';
import { componentChangesSchema, localizedTextSchema } from '@perennial/feature-kit/http/schemas';
import { adviceFields, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const compatibilitySchema = model('Compatibility', {
  site: z.string(),
  compatible: z.boolean(),
  findings: z.array(
    z.object({
      level: z.enum(['error', 'warning']),
      message: z.string(),
      remedy: z.string(),
      ...adviceFields,
      code: z.enum([
        'state',
        'platform',
        'installed',
        'from',
        'interface',
        'training',
        'customization',
        'dependency',
      ]),
    }),
  ),
});

export const releaseSchema = model('Release', {
  title: localizedTextSchema,
  kind: z.enum(releaseKinds),
  state: z.enum(releaseStates),
  product: z.string(),
  version: z.string(),
  notes: localizedTextSchema,
  from: z.string(),
  platforms: z.array(z.object({ name: z.string(), range: z.string() })),
  interfaces: z.array(z.object({ name: z.string(), range: z.string() })),
  dependsOn: z.array(z.object({ product: z.string(), range: z.string() })),
  artefacts: z.array(z.object({ name: z.string(), sha256: z.string(), bytes: z.number().optional() })),
  sbom: z
    .object({
      format: z.enum(['cyclonedx', 'spdx']),
      sha256: z.string(),
      specVersion: z.string().optional(),
      components: z.number().optional(),
    })
    .optional(),
  migrations: z.array(z.object({ id: z.string(), title: z.string(), reversible: z.boolean() })),
  knownIssues: z.array(z.object({ id: z.string(), title: z.string(), workaround: z.string().optional() })),
  mayChange: z.object(mayChange.shape).optional(),
  training: z.array(z.string()),
  regulations: z.array(z.string()),
  modules: z.array(z.string()).optional(),
  fixes: z
    .array(z.string())
    .optional()
    .describe('A customer gets only its own tickets, and only for a single release'),
  affects: z.object({ documents: z.array(z.string()), courses: z.array(z.string()) }).optional(),
});

export const releaseDetailSchema = model('ReleaseDetail', {
  ...releaseSchema.shape,
  components: componentChangesSchema.optional(),
});
