/** Surveys and their plans, and what the API accepts for them. */

import { registerId } from '@perennial/domain/customers/register/id';
import { distinct } from '@perennial/domain/delivery/distribution/schema';
import { closed } from '@perennial/domain/input/closed';
import { reasonIfChanged } from '@perennial/domain/platform/reason/schema';
import { z } from 'zod';
import {
  maxComment,
  maxRecipients,
  type SurveyInvitation,
  type SurveyKind,
  surveyIntervals,
  surveyKinds,
} from './rules.ts';

export const surveySettings = z.object({
  people: distinct(registerId, maxRecipients).describe('Default: all of the customer’s people'),
  openDays: z.int().min(2).max(60).describe('Default: 14'),
  lowScore: z.int().min(1).max(4).describe('An overall score of this or less opens a follow-up. Default: 2'),
  owner: registerId.describe('Who follows up. Default: the caller'),
});

const settings = surveySettings.partial().shape;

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

export type SurveySettings = z.output<typeof surveySettings>;

export const surveyDefaults = { people: [], openDays: 14, lowScore: 2 } satisfies Partial<SurveySettings>;

export type SurveyPlan = SurveySettings & {
  tenant: string;
  /** The contract's. */
  id: string;
  customer: string;
  every: (typeof surveyIntervals)[number];
  annual: boolean;
  /** Surveys that were due before this instant are not sent. */
  since: number;
  openedAt: number;
  rev: number;
};

export type Survey = Pick<SurveySettings, 'lowScore' | 'owner'> & {
  tenant: string;
  /** Such as `SV-1001`. */
  no: string;
  customer: string;
  contract: string;
  kind: SurveyKind;
  invitations: SurveyInvitation[];
  closesAt: number;
  sentAt?: number | undefined;
  remindedAt?: number | undefined;
  /** Set once it has expired and its follow-ups are open. */
  closed?: true;
  openedAt: number;
  rev: number;
};

export const needsFollowUp = ({ lowScore }: Survey, { answer, followUp }: SurveyInvitation): boolean =>
  answer !== undefined && answer.scores.overall <= lowScore && followUp === undefined;
