import { affectedStates } from '@perennial/domain/delivery/distribution/rules';
import {
  dueReasons,
  effectMethods,
  effectResults,
  trainingMethods,
} from '@perennial/domain/platform/people/training/rules';
import { usedKeySchema } from '@perennial/feature-kit/http/schemas';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { sessionStates, standingStates } from '../rules.ts';
import { audienceSchema, stampSchema } from './shared.ts';

const taught = z.array(z.object({ no: z.string(), revision: z.number(), hash: z.string() }));

export const recordSchema = model('TrainingRecord', {
  id: z.string(),
  person: z.string(),
  course: z.string(),
  version: z.string(),
  date: instant,
  expiresAt: instant,
  method: z.enum([...trainingMethods, 'reading']).optional(),
  roles: z.array(z.string()).optional(),
  documents: taught.optional(),
  reason: z.enum(dueReasons).optional(),
  dueOn: z.string().optional(),
  minutes: z.number().optional(),
  session: z.string().optional(),
  trainer: z.string().optional(),
  assessment: z.object({ score: z.number(), passMark: z.number() }).optional(),
  recorded: stampSchema.optional(),
  confirmedAt: instant.optional(),
  key: usedKeySchema,
  effect: stampSchema.extend({ method: z.enum(effectMethods), result: z.enum(effectResults) }).optional(),
});

export const standingSchema = model('Standing', {
  person: z.string(),
  name: z.string(),
  customer: z.string().optional(),
  kind: z.enum(['reading', 'course']),
  item: z.string().describe('A document’s number or a course’s id'),
  title: z.string(),
  revision: z.number().optional().describe('The revision or course version that was in effect'),
  required: z.boolean(),
  state: z.enum(standingStates),
  reason: z.enum(dueReasons).optional(),
  dueOn: z.string().optional(),
  record: recordSchema.optional().describe('The record that meets the requirement, or else the last one'),
});

export const courseSchema = model('Course', {
  id: z.string(),
  title: z.string(),
  description: z.string().optional(),
  version: z.number(),
  documents: z.array(z.string()),
  passMark: z.number(),
  validMonths: z.number(),
  minutes: z.number(),
  dueDays: z.number(),
  retired: z.boolean(),
  control: z
    .object({
      owner: z.string(),
      audience: audienceSchema,
      openCauses: z.array(z.string()).describe('Releases and regulations that wait for a new version'),
      versions: z.array(
        stampSchema.extend({
          number: z.number(),
          retraining: z.boolean(),
          documents: z.array(z.string()),
          causes: z.array(z.string()),
        }),
      ),
    })
    .optional()
    .describe('For the vendor’s staff'),
  rev: z.number(),
});

export const sessionSchema = model('TrainingSession', {
  no: z.string(),
  customer: z.string().optional(),
  course: z.string(),
  title: z.string(),
  state: z.enum(sessionStates),
  startsAt: instant,
  minutes: z.number(),
  method: z.enum(trainingMethods),
  location: z.string().optional(),
  trainer: z.string(),
  trainerName: z.string(),
  contract: z.string().optional(),
  upcoming: z.boolean().optional(),
  ticket: z.string().optional(),
  passMark: z.number().optional(),
  attendees: z
    .array(
      z.object({
        person: z.string(),
        name: z.string(),
        attended: z.boolean().optional(),
        score: z.number().optional(),
        record: z.string().optional(),
      }),
    )
    .describe('Without the right to see the competence matrix, only the caller'),
  documents: taught.optional(),
  closed: stampSchema.optional(),
  rev: z.number(),
});

export const affectedSchema = model('AffectedItem', {
  kind: z.enum(['document', 'course']),
  id: z.string(),
  title: z.string(),
  owner: z.string(),
  state: z.enum(affectedStates),
  revision: z.number().optional(),
  people: z.array(
    z.object({
      person: z.string(),
      name: z.string(),
      customer: z.string().optional(),
      doneAt: instant.optional(),
      dueOn: z.string().optional(),
    }),
  ),
});

export const resultsImportSchema = model('TrainingResultsImport', {
  dryRun: z.boolean(),
  results: z.array(z.object({ person: z.string(), name: z.string(), score: z.number().nullable() })),
  ignored: z.array(z.string()).describe('The sheets, columns and rows that were not read'),
});
