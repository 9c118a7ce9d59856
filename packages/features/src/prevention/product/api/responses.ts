import { instant, model } from '@perennial/service-kit/response';
import { fieldErrorSchema } from '@perennial/service-kit/route';
import { z } from 'zod';
import { savedSchema } from '../../monitor/api/index.ts';

export const summarySchema = model('ProductSummary', {
  id: z.string(),
  name: z.string(),
  version: z.number().describe('Of the product file'),
  hash: z.string(),
  savedAt: instant,
  savedBy: z.string(),
  hasCommands: z.boolean().describe('Whether upgrade plans can take their steps from it'),
  sites: z.array(z.string()).describe('The sites that take their defaults from the current version'),
});

export const productSchema = model('Product', {
  ...summarySchema.shape,
  file: z.record(z.string(), z.unknown()).describe('Parsed, with defaults'),
  text: z.string().describe('As written'),
});

export const appliedSchema = model('AppliedProduct', {
  ...summarySchema.shape,
  change: z.enum(['created', 'updated', 'unchanged']),
  dryRun: z.boolean().optional(),
  monitors: z.array(z.object({ ...savedSchema.shape, site: z.string() })).describe('Those that changed'),
  warnings: z.array(fieldErrorSchema),
});
