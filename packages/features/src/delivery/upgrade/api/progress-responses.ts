import { outcomes, runStates } from '@perennial/domain/delivery/migration/run/rules';
import { upgradePhases } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import { waveStates } from '@perennial/domain/delivery/upgrade/run/rules';
import { siteStages, siteStates } from '@perennial/domain/delivery/upgrade/site/rules';
import { intervalSchema } from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { heldRollbackSchema } from './loss.ts';
import { siteBlockerSchema, siteStallSchema } from './site-responses.ts';
import { taskHeadSchema } from './task-responses.ts';

export const siteCountsSchema = model('SiteCounts', {
  'rolled-back': z.number(),
  done: z.number(),
  failed: z.number(),
  skipped: z.number(),
  total: z.number(),
  open: z.number(),
});

export const waveProgressSchema = model('WaveProgress', {
  name: z.string(),
  state: z.enum(waveStates),
  number: z.number(),
  sites: siteCountsSchema,
  dueAt: instant.optional(),
});

export const siteProgressSchema = model('SiteProgress', {
  state: z.enum(siteStates),
  stage: z.enum(siteStages),
  site: z.string(),
  siteName: z.string().optional(),
  customer: z.string(),
  from: z.string(),
  to: z.string(),
  wave: z.number(),
  attempt: z.number(),
  blockers: z.array(siteBlockerSchema),
  heldUp: siteStallSchema.optional(),
  task: taskHeadSchema.optional(),
  heldRollback: heldRollbackSchema.optional(),
  downSince: instant.optional(),
  done: z.number(),
  rollback: z.string().optional(),
  window: intervalSchema.optional(),
});

export const upgradeProgressSchema = model('UpgradeProgress', {
  no: z.string(),
  title: z.string(),
  state: z.enum(runStates),
  phase: z.enum(upgradePhases),
  sites: siteCountsSchema,
  outcome: z.enum(outcomes).optional(),
  blockers: z.array(siteBlockerSchema),
  seq: z.number(),
  noticeUntil: instant.optional(),
  done: z.number(),
  phases: z.array(
    z.object({
      phase: z.enum(upgradePhases),
      plannedMs: z.number(),
      elapsedMs: z.number(),
      dueAt: instant.optional(),
      lateness: z.enum(['escalated', 'warned', 'late', 'in-time']),
      ended: z.boolean(),
    }),
  ),
  waves: z.array(waveProgressSchema),
  atWork: z.array(siteProgressSchema),
  waitingFor: z.array(z.string()),
  rev: z.number(),
});
