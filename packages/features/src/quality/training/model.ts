/** What the API accepts for courses, sessions and evaluations. */

import { serviceRequestNo } from '@perennial/domain/contracts/entitlement/schema';
import { registerId } from '@perennial/domain/customers/register/id';
import { audience, causes, distinct, documentNo } from '@perennial/domain/delivery/distribution/schema';
import { closed } from '@perennial/domain/input/closed';
import { text } from '@perennial/domain/input/text';
import {
  effectMethods,
  effectResults,
  trainingMethods,
} from '@perennial/domain/platform/people/training/rules';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { date } from '@perennial/domain/platform/record/schema';
import { z } from 'zod';
import { priceBody } from '../../billing/statement/model.ts';
import { maxAttendees } from './rules.ts';

const minutes = z.int().min(5).max(7_200);

const course = z
  .object({
    title: text(200),
    description: z.string().trim().max(2_000),
    owner: registerId,
    audience,
    documents: distinct(documentNo, 50).describe('The controlled documents that it teaches'),
    passMark: z.int().min(1).max(100).describe('Out of 100. Default: 80'),
    validMonths: z.int().min(1).max(120).describe('Default: 12'),
    minutes: minutes.describe('The usual length of a session. Default: 120'),
    dueDays: z.int().min(1).max(365).describe('Days until it is overdue. Default: 30'),
  })
  .partial().shape;

export const newCourse = closed({ ...course, id: registerId, title: text(200) });
export type NewCourse = z.output<typeof newCourse>;
export const courseUpdate = closed({
  ...course,
  retraining: z
    .boolean()
    .optional()
    .describe('Makes a new version. If true, everybody must take the course again'),
  causes,
  retired: z.boolean().optional(),
  reason: reasonText,
});
export type CourseUpdate = z.output<typeof courseUpdate>;

const session = {
  startsAt: z.iso.datetime({ offset: true }).transform((iso) => Date.parse(iso)),
  minutes: minutes.optional(),
  method: z.enum(trainingMethods).optional(),
  location: text(300).optional(),
  trainer: registerId.optional(),
  attendees: distinct(registerId, maxAttendees)
    .optional()
    .describe('Default: everybody of the customer for whom the course is due or about to expire'),
  upcoming: z.boolean().optional().describe('It teaches approved revisions that are not in effect yet'),
};

export const newSession = closed({
  course: registerId,
  customer: registerId.optional().describe('Absent: a session for the vendor’s staff'),
  ...session,
  contract: registerId.optional().describe('Which of the customer’s overlapping contracts it counts under'),
  ticket: serviceRequestNo,
});
export type NewSession = z.output<typeof newSession>;
export const sessionUpdate = closed({
  ...session,
  startsAt: session.startsAt.optional(),
  reason: reasonText,
});
export type SessionUpdate = z.output<typeof sessionUpdate>;
export const sessionCancel = closed({ reason: reasonText });

export const sessionResults = closed({
  results: z
    .array(closed({ person: registerId, score: z.number().min(0).max(100).nullable() }))
    .min(1)
    .max(maxAttendees)
    .describe('One for each attendee. The score of somebody who was absent is null'),
});
export type SessionResults = z.output<typeof sessionResults>['results'];

export const newHeldTraining = closed({
  customer: registerId,
  title: text(200),
  heldOn: date,
  hours: z.number().min(0.25).max(120).optional().describe('Required if it draws on an allowance in hours'),
  people: distinct(registerId, maxAttendees).optional().describe('The customer’s people who attended'),
  names: z
    .array(text(100))
    .max(maxAttendees)
    .optional()
    .describe('Others who attended. They are added to no register'),
  ticket: serviceRequestNo,
  ...priceBody.partial().shape,
});
export type NewHeldTraining = z.output<typeof newHeldTraining>;

export const effectBody = closed({
  method: z.enum(effectMethods),
  result: z.enum(effectResults),
  note: text(1_000),
});

export const competenceQuery = z.strictObject({
  date: date.optional().describe('As at the end of this day in China. Default: now'),
  customer: registerId.optional(),
  staff: z.literal('true').optional().describe('Only the vendor’s own people'),
  person: registerId.optional(),
  item: text(63).optional().describe('A document’s number or a course’s id'),
});
export type CompetenceQuery = z.output<typeof competenceQuery>;
