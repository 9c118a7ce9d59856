import { z } from 'zod';
import { absolutePath } from '../../input/absolute-path.ts';
import { closed } from '../../input/closed.ts';
import { notWindowsPath } from '../../input/not-windows.ts';
import { rule } from '../../input/rule.ts';
import {
  anomalyKinds,
  type Collected,
  type CollectorProbe,
  collectorGaps,
  collectorLimits as limits,
} from './rules.ts';

const path = notWindowsPath.max(1_000).regex(/^[^\0\n]+$/, rule('site.folder'));

/** The section of a product file. */
export const collectorSettings = closed({
  blocking: z.boolean().optional(),
  slowStatements: z.boolean().optional(),
  logs: z.array(path).max(10).optional().describe('Paths, in which `*` matches any text'),
  disk: z
    .union([z.boolean(), z.array(z.union([path, absolutePath])).max(20)])
    .optional()
    .describe('True, or more folders to measure'),
  version: z
    .union([z.boolean(), z.string().trim().min(1).max(20_000)])
    .optional()
    .describe('True for `commands.version`, or a script'),
});

const how = z.literal('collector');
const names = z.array(z.string());

export const collectorProbe: z.ZodType<CollectorProbe> = z.discriminatedUnion('kind', [
  z.object({ how, kind: z.enum(['blocking', 'slow']), databases: names, ifGranted: names, excluded: names }),
  z.object({ how, kind: z.literal('log'), path: z.string() }),
  z.object({ how, kind: z.literal('disk'), paths: names }),
  z.object({ how, kind: z.literal('version'), script: z.string() }),
]);

const instant = z.int().min(0).max(8e15).optional();

const anomaly = z.object({
  kind: z.enum(anomalyKinds),
  since: instant,
  count: z.number().optional(),
  session: z.number().optional(),
  idleTransactionAt: instant,
  detail: z.string().max(limits.detailLength).optional(),
});

export const collected: z.ZodType<Collected> = z.object({
  anomalies: z.array(anomaly).max(limits.anomalies),
  gap: z.enum(collectorGaps).optional(),
  output: z.string().max(limits.outputLength).optional(),
});

/** What the vendor knows of the site. It is not signed, so it must never widen what a collector reads. */
export const collectorContext = z.object({
  site: z.string().default(''),
  version: z.string().optional(),
  utcOffsetMs: z.number().default(0),
  neighbours: z.array(z.object({ database: z.string(), claims: names })).default([]),
});
export type CollectorContext = z.output<typeof collectorContext>;
