import type { MessageParams } from '@perennial/messages/plain';
import { z } from 'zod';
import { absolutePath } from '../../input/absolute-path.ts';
import { closed } from '../../input/closed.ts';
import { millisecondsIn } from '../../input/milliseconds.ts';
import { rule } from '../../input/rule.ts';
import { text } from '../../input/text.ts';
import { stepUrl } from '../../input/web-url.ts';
import { collected, collectorProbe } from '../collector/schema.ts';
import { expectedStatus, httpAuth, httpRequestFields } from './http-schema.ts';
import {
  type CheckSetContent,
  type Probe,
  type ProbeResult,
  probeLimits,
  type ScheduledResult,
} from './rules.ts';

const timeout = (max: number) => millisecondsIn(100, max).default(10_000);
const endpoint = {
  host: text(253).regex(/^[A-Za-z0-9.:-]+$/, rule('site.host')),
  port: z.int().min(1).max(65_535),
  timeoutMs: timeout(60_000),
};

export const probeSchema = z.discriminatedUnion('how', [
  closed({
    how: z.literal('http'),
    url: stepUrl,
    ...httpRequestFields,
    expectStatus: expectedStatus.default(200),
    expectText: text(200).optional(),
    timeoutMs: timeout(60_000),
  }),
  closed({ how: z.literal('tcp'), ...endpoint }),
  closed({ how: z.literal('certificate'), ...endpoint }),
  closed({
    how: z.literal('sql'),
    query: text(20_000),
    maxRows: z.int().min(1).max(probeLimits.rows).optional(),
    timeoutMs: timeout(120_000),
  }),
  closed({ how: z.literal('promql'), query: text(4_000), timeoutMs: timeout(60_000) }),
  closed({ how: z.literal('disk'), path: absolutePath, timeoutMs: timeout(60_000) }),
  closed({ how: z.literal('command'), script: text(50_000), timeoutMs: timeout(24 * 3_600_000) }),
]) satisfies z.ZodType<Probe>;

export const siteCheckSchema = z.object({
  id: z.string(),
  name: z.string(),
  probe: probeSchema,
  everyMs: z.int().min(1_000).optional(),
});

export const checkSetContent: z.ZodType<CheckSetContent> = z.object({
  site: z.string(),
  url: z.string().optional(),
  prometheus: z.string().optional(),
  prometheusAuth: httpAuth.optional(),
  checks: z.array(siteCheckSchema).max(probeLimits.checksPerSite),
  collectors: z.array(z.object({ id: z.string(), name: z.string(), probe: collectorProbe })).optional(),
});

export const probeInputs = z
  .array(
    z
      .string()
      .max(1_000)
      .regex(/^[^\0]*$/),
  )
  .max(probeLimits.inputs);

const measured = {
  at: z.int(),
  tookMs: z.number().min(0),
  outcome: z.enum(['ok', 'failed', 'refused']),
  value: z.number().optional(),
  path: z.string().max(300).optional(),
  evidence: z.string().max(2_000),
};

/** Only the size is checked here. The worker drops a code that does not render to the evidence. */
export const evidenceCode = {
  evidenceCode: z.string().max(100).optional(),
  evidenceParams: (z.record(z.string(), z.unknown()) as z.ZodType<MessageParams>)
    .refine((params) => JSON.stringify(params).length <= 50_000)
    .optional(),
};

export const probeResult = z.object({
  ...measured,
  ...evidenceCode,
  columns: z.array(z.string()).optional(),
  rows: z.array(z.array(z.string().nullable())).max(probeLimits.rows).optional(),
  truncated: z.boolean().optional(),
  output: z.string().optional(),
  collected: collected.optional(),
  http: z
    .object({
      request: z.string(),
      status: z.int().optional(),
      missing: z.enum(['response', 'status', 'text']).optional(),
      excerpt: z.string().optional(),
    })
    .optional(),
}) satisfies z.ZodType<ProbeResult>;

export const scheduledResult: z.ZodType<ScheduledResult> = z.object({
  ...measured,
  check: z.string().max(200),
});
