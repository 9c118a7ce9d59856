/** What the API accepts for surveys. */

import { distinct } from '@perennial/domain/distribution/schema';
import { closed } from '@perennial/domain/input/closed';
import { reasonIfChanged } from '@perennial/domain/reason/schema';
import { registerId } from '@perennial/domain/register/id';
import { z } from 'zod';
import { maxComment, maxRecipients, surveyIntervals, surveyKinds } from './rules.ts';

const settings = z
  .object({
    people: distinct(registerId, maxRecipients).describe('Default: all of the customer’s people'),
    openDays: z.int().min(2).max(60).describe('Default: 14'),
    lowScore: z
      .int()
      .min(1)
      .max(4)
      .describe('An overall score of this or less opens a follow-up. Default: 2'),
    owner: registerId.describe('Who follows up. Default: the caller'),
  })
  .partial().shape;

export const newSurvey = closed({
  contract: z.string().min(1).max(100),
  kind: z.enum(surveyKinds).default('periodic'),
  ...settings,
});

export const planBody = closed({
  every: z.enum(surveyIntervals).optional().describe('Default: quarter'),
  annual: z.boolean().optional().describe('Default: true'),
  ...settings,
  reason: reasonIfChanged,
});

const score = z.int().min(1).max(5);

export const answerBody = closed({
  scores: closed({
    overall: score,
    ...z.object({ speed: score, quality: score, communication: score, value: score }).partial().shape,
  }),
  comment: z.string().trim().max(maxComment).optional(),
});
