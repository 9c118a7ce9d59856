/** What a vendor does with a customer's money. Each `customer` takes part in no other kind of step. */
import { z } from 'zod';

const step = <Action extends string, Shape extends z.ZodRawShape>(action: Action, shape: Shape) =>
  z.strictObject({ kind: z.literal('account'), customer: z.string(), action: z.literal(action), ...shape });

/** The contract of last year, this year or next year. */
const year = z.enum(['last', 'this', 'next']);

/** In units of `feeUnit`. No two steps have the same. */
const fee = z.int();

export const accountStep = z.discriminatedUnion('action', [
  step('open', {
    monthsAgo: z.int(),
    instalments: z.enum(['year', 'quarter', 'month']),
    fee,
    lastFee: fee.optional(),
  }),
  step('amend', {
    /** A form names the version that it shows, a script only edits the source, and a vendor may keep one file. */
    door: z.enum(['form', 'source', 'own-file']),
    /** From today. Absent: no date is given. */
    inDays: z.int().optional(),
    fee: fee.optional(),
    paymentDays: z.int().optional(),
  }),
  /** With `year`, through the contract's route. */
  step('pay', { amount: z.int(), year: year.optional() }),
  step('reverse', { payment: z.int(), byContract: z.boolean() }),
  step('confirm-debt', {}),
  step('renew', { fee }),
  step('send-statement', { year }),
  step('train', { price: z.int() }),
  step('visit', { days: z.int() }),
  step('phone', {}),
  step('price-visit', { price: z.int() }),
]);

export type AccountStep = z.output<typeof accountStep>;
export type StepOf<Action extends AccountStep['action']> = Extract<AccountStep, { action: Action }>;
