import { may } from '@perennial/domain/platform/access/policy';
import type { Scope } from '@perennial/domain/scope/rules';
import { usedKeySchema } from '@perennial/feature-kit/http/schemas';
import { instant, model, type ViewOf } from '@perennial/service-kit/response';
import { z } from 'zod';
import type { Survey } from '../model.ts';
import { figuresOf } from '../rules/summary.ts';
import { surveyIntervals, surveyKinds } from '../rules.ts';

export const tag = 'Surveys';

const figure = z.number().nullable();
const score = z.number().optional();

const figures = {
  invited: z.number(),
  answered: z.number(),
  responsePct: figure,
  lowScores: z.number(),
  mean: figure.describe('The mean overall score, 1 to 5'),
  satisfiedPct: figure.describe('Overall scores of 4 and 5 ÷ all answers'),
  means: z.object({ overall: figure, speed: figure, quality: figure, communication: figure, value: figure }),
};

const head = { no: z.string(), kind: z.enum(surveyKinds), openedAt: instant };

export const surveySchema = model('Survey', {
  ...head,
  customer: z.string(),
  contract: z.string(),
  closesAt: instant,
  remindedAt: instant.optional(),
  state: z.enum(['open', 'closed']),
  mayAnswer: z.boolean(),
  figures: z.object(figures).optional().describe('For the vendor’s staff and the customer’s owner'),
  invitations: z
    .array(
      z.object({
        person: z.string(),
        followUp: z.string().optional().describe('The improvement action'),
        answer: z
          .object({
            at: instant,
            via: z.enum(['link', 'portal', 'key']),
            key: usedKeySchema,
            comment: z.string().optional(),
            scores: z.object({
              overall: z.number(),
              speed: score,
              quality: score,
              communication: score,
              value: score,
            }),
          })
          .optional(),
      }),
    )
    .describe('A customer’s user gets only their own'),
});

export const satisfactionSchema = model('Satisfaction', {
  ...figures,
  surveys: z.array(z.object({ ...head, ...figures })).describe('Oldest first'),
  change: figure.describe('The mean of the last answered survey minus that of the one before'),
});

export const planSchema = model('SurveyPlan', {
  id: z.string(),
  customer: z.string(),
  every: z.enum(surveyIntervals),
  annual: z.boolean(),
  people: z.array(z.string()),
  openDays: z.number(),
  lowScore: z.number(),
  owner: z.string(),
  next: z.object({ kind: z.enum(surveyKinds), date: z.string() }).optional(),
});

export const surveyView = (scope: Scope, survey: Survey, now: number): ViewOf<typeof surveySchema> => {
  const own = survey.invitations.filter(({ person }) => person === scope.actor.id);
  const isOpen = now < survey.closesAt;
  return {
    ...survey,
    state: isOpen ? 'open' : 'closed',
    mayAnswer: isOpen && own.some(({ answer }) => !answer),
    figures: may(scope, 'survey.results') ? figuresOf([survey], now) : undefined,
    invitations: scope.customer === undefined ? survey.invitations : own,
  };
};
