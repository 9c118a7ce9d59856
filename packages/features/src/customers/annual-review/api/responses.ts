import { levels } from '@perennial/domain/desk/ticket/rules';
import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';
import { slaTargetSchema } from '../../../contracts/contract/api/index.ts';
import { reviewStates } from '../rules.ts';

const coverage = z
  .object({ of: z.enum(['time', 'items']), measured: z.number(), whole: z.number() })
  .optional()
  .describe('In milliseconds. Absent if the contract’s records cover the whole year');

const counts = {
  due: z.number(),
  met: z.number(),
  pct: z.number().nullable().describe('Null if nothing was due'),
};

const replaySchema = model('Replay', {
  ...counts,
  credits: z.number().describe('For the breaches of tickets, within the caps and before any waiver'),
  attainment: z.array(z.object({ level: z.enum(levels), clock: z.string(), ...counts })),
});

export const whatIfSchema = model('WhatIf', {
  currency: z.string(),
  coverage,
  actual: replaySchema,
  whatIf: z.object({
    ...replaySchema.shape,
    targets: z.array(
      z.object({
        level: z.enum(levels),
        clock: z.string(),
        target: slaTargetSchema,
        hours: z.object({ kind: z.enum(['24x7', 'weekdays', 'calendar']) }),
        modules: z.array(z.string()).optional().describe('Absent: every other module'),
      }),
    ),
  }),
});

const signer = z.object({
  name: z.string(),
  role: z.string(),
  at: instant,
  authentication: z.string().optional(),
});

export const reviewSchema = model('AnnualReview', {
  no: z.string(),
  year: z.string(),
  contract: z.string(),
  customer: z.string(),
  state: z.enum(reviewStates),
  hash: z.string().describe('Of `/exports/annual-review.json`, which is the whole report'),
  isFinal: z.boolean().describe('False if it was submitted before the year ended'),
  approval: z.string().optional(),
  signers: z.array(signer),
  remark: z.string().optional(),
  hasNoOffer: z.boolean().optional().describe('It proposes no renewal, or the proposal was withdrawn'),
  next: z.string().optional().describe('The contract that was made from the accepted option'),
  currency: z.string(),
  coverage,
  renewal: z.object({
    from: z.string(),
    to: z.string(),
    isAmendment: z.boolean(),
    options: z.array(
      z.object({
        name: z.string().optional(),
        fee: z.number().optional(),
        isWithheld: z.boolean().optional().describe('It is not offered'),
        pct: counts.pct,
        credits: z.number(),
      }),
    ),
  }),
  choice: z
    .object({
      option: z.number(),
      renewal: z.string().optional(),
      approval: z.string().optional(),
      signer: signer.optional(),
    })
    .optional(),
  openedAt: instant,
  decidedAt: instant.optional(),
});
