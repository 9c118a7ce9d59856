import { changeStates } from '@perennial/domain/delivery/change/rules';
import {
  completionSchema,
  customerDrawSchema,
  customerRecordSchema,
  localizedTextSchema,
  personRefSchema,
  productVersionSchema,
} from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { affectedSchema } from '../../training/api/index.ts';
import { siteResults } from '../rules/requirements.ts';

export const regulationSchema = model('Regulation', {
  id: z.string(),
  title: localizedTextSchema,
  completedAt: instant.optional(),
  documents: z.array(
    z.object({ id: z.string(), title: z.string(), done: completionSchema.optional(), owner: z.string() }),
  ),
  dueAt: instant,
  openedAt: instant,
  source: z.string(),
  effectiveOn: z.string(),
  release: productVersionSchema.optional(),
  changes: z.array(customerRecordSchema),
  reading: z.object({ course: z.string(), people: z.array(z.string()) }),
  author: personRefSchema,
  rev: z.number(),
});

export const addedRegulationSchema = model('AddedRegulation', {
  ...regulationSchema.shape,
  entitlements: z.array(customerDrawSchema).optional(),
});

export const regulationDetailSchema = model('RegulationDetail', {
  ...addedRegulationSchema.shape,
  affected: z
    .array(affectedSchema)
    .describe('Controlled documents and courses, with their readers and trainees'),
  readers: z.array(z.object({ person: z.string(), read: z.boolean() })),
  clock: z.object({ state: z.enum(['running', 'met', 'breached']), dueAt: instant, remainingMs: z.number() }),
  sites: z.array(
    z.object({
      site: z.string(),
      customer: z.string(),
      release: z.enum(['installed', 'missing']).optional(),
      change: z.enum([...changeStates, 'missing']),
      replacement: z.string().optional().describe('The change that replaces the regulation’s own'),
      adopted: z.boolean(),
    }),
  ),
  requirements: z
    .array(
      z.object({
        product: z.string(),
        key: z.string(),
        customer: z.string().optional(),
        title: localizedTextSchema,
        sites: z.array(
          z.object({
            site: z.string(),
            result: z.enum(siteResults),
            pack: z.string().optional(),
            version: z.string().optional(),
          }),
        ),
      }),
    )
    .describe('Those that it has added, with the results in the signed pack of each site’s current version'),
  open: z.number(),
});
