/** A record's links to its workflow in Temporal UI. */
import { z } from 'zod';
import type { Urls } from '../../../api-deps.ts';

export const summaryPath = '/auth/temporal-ui';

export const temporalLinkFields = {
  temporal: z.string().optional(),
  temporalSummary: z
    .string()
    .optional()
    .describe('For browsers: opens the workflow’s summary in Temporal UI, after sign-in'),
};

export const temporalLinks = (
  { self, console: origin = self, temporalUi, namespace }: Urls,
  workflow: string,
): { temporal?: string; temporalSummary?: string } =>
  temporalUi
    ? {
        temporal: `${temporalUi}/namespaces/${namespace}/workflows/${encodeURIComponent(workflow)}`,
        temporalSummary: `${origin}${summaryPath}?${new URLSearchParams({ workflow })}`,
      }
    : {};
