import { verdicts } from '@perennial/domain/delivery/migration/verdict/rules';
import { performerRoles, taskKinds } from '@perennial/domain/delivery/upgrade/manual/rules';
import { siteStages, siteStates } from '@perennial/domain/delivery/upgrade/site/rules';
import { personRefSchema } from '@perennial/feature-kit/http/schemas';
import { evidenceFields, instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

const stage = z.enum([...siteStages, 'rollback']);
const bilingual = z.object({ zh: z.string(), en: z.string() });

export const reportedSchema = model('ReportedByPerson', {
  by: personRefSchema,
  files: z.array(z.object({ sha256: z.string(), name: z.string(), bytes: z.number() })),
});

export const taskHeadSchema = model('ManualTaskHead', {
  number: z.number(),
  id: z.string(),
  kind: z.enum(taskKinds),
  role: z.enum(performerRoles),
  since: instant,
});

const taskSchema = model('ManualTask', {
  ...taskHeadSchema.shape,
  stage,
  title: bilingual,
  instruction: bilingual.optional(),
  query: z.string().optional(),
  dueAt: instant,
  turnBackAt: instant.optional().describe('The last moment at which a rollback fits the window'),
  isRecalled: z.boolean().describe('A rollback starts after the report'),
  mayReport: z.array(z.enum(['passed', 'failed'])).describe('The results that the caller may report'),
});

export const manualResultSchema = model('ManualResult', {
  id: z.string(),
  title: bilingual,
  stage,
  at: instant,
  verdict: z.enum(verdicts),
  ...evidenceFields,
  reported: reportedSchema,
});

export const siteTasksSchema = model('SiteTasks', {
  upgrade: z.string(),
  site: z.string(),
  siteName: z.string(),
  from: z.string(),
  to: z.string(),
  wave: z.number(),
  state: z.enum(siteStates),
  direction: z.enum(['upgrade', 'rollback']),
  task: taskSchema.optional(),
  correctable: z.array(taskSchema),
  reports: z.array(manualResultSchema).describe('Oldest first, including corrected ones'),
});

export const resultPreviewSchema = model('ResultPreview', {
  rowCount: z.number(),
  preview: z.array(z.array(z.string())),
});
