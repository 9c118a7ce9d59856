/** What happened under a contract before its records begin, as the vendor states it. */
import { z } from 'zod';
import { registerId } from '../../customers/register/id.ts';
import { closed } from '../../input/closed.ts';
import { reasonIfChanged } from '../../platform/reason/schema.ts';
import { date } from '../../platform/record/schema.ts';
import { serviceKeys } from '../entitlement/rules.ts';
import { deliverableKinds, openingLimits } from './rules.ts';

export type { Opening } from './rules.ts';

const used = closed({
  service: z.enum(serviceKeys),
  amount: z.number().positive().max(100_000).describe('In the service’s unit: hours, days or items'),
  on: date.optional().describe('A day in the allowance’s period. Default: the day on which records begin'),
});

const delivered = closed({ kind: z.enum(deliverableKinds), on: date, site: registerId.optional() });

const money = z.int().min(-1e14).max(1e14);

/** An absent field keeps its value, and null removes it. A list replaces the stored one. */
export const openingInput = closed({
  recordsFrom: date.nullable().optional().describe('Default: derived from the contract’s records'),
  paid: money.min(0).nullable().optional().describe('Paid so far, in minor units. Replaces `balance`'),
  balance: money.nullable().optional().describe('Owed, in minor units; negative if prepaid. Replaces `paid`'),
  discount: money
    .min(0)
    .nullable()
    .optional()
    .describe('Waived so far, in minor units with tax. Not deducted from `balance`'),
  invoiced: money.min(0).nullable().optional().describe('Invoiced so far, in minor units'),
  moneyOn: date
    .optional()
    .describe('The sum is as of this day’s end. Default: the day before it was first entered'),
  used: z.array(used).max(openingLimits.lines).optional(),
  delivered: z.array(delivered).max(openingLimits.lines).optional(),
  reason: reasonIfChanged,
});
export type OpeningInput = z.output<typeof openingInput>;
