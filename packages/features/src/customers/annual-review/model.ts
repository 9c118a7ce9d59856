import { msOf } from '@perennial/domain/contracts/contract/duration/parse';
import { target } from '@perennial/domain/contracts/contract/duration/schema';
import { registerId } from '@perennial/domain/customers/register/id';
import { levels } from '@perennial/domain/desk/ticket/rules';
import { closed } from '@perennial/domain/input/closed';
import { text } from '@perennial/domain/input/text';
import { z } from 'zod';
import { reviewLimits } from './rules.ts';

const scenario = {
  wholeSystem: text(80).optional().describe('The name of a phase, whose targets then apply to every module'),
  targetPercent: z.int().min(10).max(1_000).optional().describe('Scales every target: 50 halves them'),
  roundTheClock: z.boolean().optional().describe('Counts all hours, not only business hours'),
  targets: z
    .array(
      closed({
        level: z.enum(levels),
        clock: text(40),
        target: target.transform((given) => (typeof given === 'string' ? { ms: msOf(given) } : given)),
      }),
    )
    .max(30)
    .optional()
    .describe('Sets single targets, or adds them'),
};

export const whatIfBody = closed(scenario);

const amount = z.int().min(0).max(1e13).describe('In minor units');

export const reviewBody = closed({
  summary: text(4_000).optional(),
  downtimeCostPerHour: amount.optional(),
  benefits: z
    .array(closed({ what: text(200), amount, assumption: text(500) }))
    .max(20)
    .default([]),
  plan: z
    .array(closed({ what: text(500), owner: registerId, dueOn: z.iso.date() }))
    .max(30)
    .default([])
    .describe('These become improvement actions when the report is signed'),
  options: z
    .array(
      closed({ name: text(80), feeChangePct: z.number().min(-90).max(500).multipleOf(0.001), ...scenario }),
    )
    .max(reviewLimits.options)
    .default([])
    .describe('Other service levels to offer. The unchanged one is always option 1'),
  nextFee: amount
    .min(1)
    .optional()
    .describe('The fee of option 1 in minor units, and the basis of `feeChangePct`'),
  offerCurrent: z.boolean().optional().describe('Whether option 1 is offered. Default: only with `nextFee`'),
  autoApply: z
    .boolean()
    .optional()
    .describe('Has no effect: the owner’s confirmation always creates or amends the contract'),
});
