import { z } from 'zod';
import { registerId } from '../../../customers/register/schema.ts';
import { levels } from '../../../desk/ticket/rules.ts';
import { rule } from '../../../input/rule.ts';
import { periods } from '../../entitlement/rules.ts';
import { duration, durationOrDay, positiveMs } from '../duration/schema.ts';

const minor = z.int().positive();

/** Percent with up to three decimals; stored as an integer of thousandths. */
export const percent = z
  .number()
  .positive()
  .max(100)
  .refine((pct) => Number(pct.toFixed(3)) === pct, {
    params: { code: 'decimals' },
    ...rule('contract.threeDecimals'),
  });

/** A percentage as it is stored. */
export const milliPct = z.int().positive().max(100_000);

const amountFrom = (fixed: z.ZodInt) =>
  z.union(
    [
      z.strictObject({ fixed }),
      z.strictObject({ percentOfPeriodFee: percent, period: z.enum(periods) }),
      z.strictObject({ milliPct, period: z.enum(periods) }),
    ],
    rule('contract.creditAmount'),
  );
const amount = amountFrom(minor);
export type AmountFile = z.infer<typeof amount>;

/** Exactly one of `below`, `over` and `overMs`. */
const bandFile = z.strictObject({
  below: percent.optional(),
  over: duration.optional(),
  overMs: positiveMs.optional(),
  amount,
});
export type BandFile = z.infer<typeof bandFile>;

const alternative = z.strictObject({
  kind: z.literal('upgrade-guarantee'),
  note: z.string().trim().min(1).max(2000),
});

export const clauseFile = z.strictObject({
  id: registerId,
  /** What is absent does not narrow. */
  on: z.strictObject({
    clocks: z.array(z.string().min(1).max(40)).min(1).max(30).optional(),
    levels: z.array(z.enum(levels)).min(1).max(levels.length).optional(),
    modules: z.array(registerId).min(1).max(200).optional(),
  }),
  /** May be zero or absent beside `bands` or `perOverrun`. */
  amount: amountFrom(z.int().nonnegative()).optional(),
  bands: z.array(bandFile).min(1).max(20).optional(),
  /** On top, for each started `every` of overrun. Exactly one of `every` and `everyMs`; `day` is 24 h of wall time. */
  perOverrun: z
    .strictObject({
      every: durationOrDay.optional(),
      everyMs: positiveMs.optional(),
      time: z.enum(['open', 'wall']).optional(),
      amount,
    })
    .optional(),
  alternative: alternative.optional(),
});
export type ClauseFile = z.infer<typeof clauseFile>;

export const creditsFile = z.strictObject({
  clauses: z.array(clauseFile).min(1).max(50),
  caps: z
    .strictObject({
      month: minor.optional(),
      year: minor.optional(),
      monthPercent: percent.optional(),
      yearPercent: percent.optional(),
    })
    .optional(),
  /** What the customer may choose in place of the money, for every clause without its own. */
  alternative: alternative.optional(),
});
export type CreditsFile = z.infer<typeof creditsFile>;
