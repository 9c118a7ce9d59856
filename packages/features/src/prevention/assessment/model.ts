import { registerId } from '@perennial/domain/customers/register/id';
import { closed } from '@perennial/domain/input/closed';
import { rule } from '@perennial/domain/input/rule';
import { text } from '@perennial/domain/input/text';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { z } from 'zod';
import { assessmentKinds, ratings, risks, topicIds, verdicts } from './rules.ts';

const amount = z.int().min(0).max(1e13);

export const topicShape = {
  id: z.enum(topicIds),
  rating: z.enum(ratings).optional(),
  note: text(4_000).optional(),
};

export const findingShape = {
  topic: z.enum(topicIds),
  title: text(200),
  observation: text(4_000),
  risk: z.enum(risks),
  recommendation: text(400),
  cost: amount.describe('One-off, in minor units'),
  annualBenefit: amount.describe('Per year, in minor units'),
  assumptions: text(2_000).describe('How cost and benefit were estimated'),
  withinDays: z.int().min(1).max(730).default(90).describe('The time for its action, from acceptance'),
};

export const assessmentBody = closed({
  site: registerId,
  kind: z.enum(assessmentKinds),
  assessor: registerId.optional().describe('Default: the caller'),
  days: z.int().min(1).max(366).default(90).describe('How far back the figures go'),
  hours: z.number().min(0.25).max(2_000).default(8).describe('The effort'),
  ticket: z
    .string()
    .max(40)
    .optional()
    .describe('The service request that ordered it, and that draws instead'),
});
export type AssessmentOrder = z.output<typeof assessmentBody>;

export const assessmentChange = closed({
  rev: z
    .int()
    .optional()
    .describe('The revision that was edited. The change is refused if there is a newer one'),
  summary: text(8_000).optional(),
  topics: z
    .array(closed(topicShape))
    .max(topicIds.length)
    .optional()
    .describe('Replaces the topics that it names'),
  findings: z.array(closed(findingShape)).max(50).optional().describe('Replaces all findings'),
  refresh: z.boolean().optional().describe('Measures the figures again, up to now'),
});
export type AssessmentChange = z.output<typeof assessmentChange>;

export const decisionBody = closed({
  finding: z.int().min(1).describe('From 1'),
  verdict: z.enum(verdicts),
  reason: reasonText.optional(),
}).refine(({ verdict, reason }) => verdict === 'accepted' || reason !== undefined, {
  path: ['reason'],
  ...rule('assessment.declineReason'),
});
export type DecisionRequest = z.output<typeof decisionBody>;

export const withdrawBody = closed({ reason: reasonText });
