import { msg } from '@perennial/messages/message';
import { partsOfYear } from '../../billing/fee/part-of-year.ts';
import { DomainError } from '../../errors.ts';
import type { BreachFact, CreditAmount, CreditCaps, CreditClause } from './rules.ts';

/** `count` times an amount, in minor units; a percentage is floored once, over the whole. Exact in integers. */
const times = (amount: CreditAmount, count: number, annualFee: number | undefined): number => {
  if ('fixed' in amount) return amount.fixed * count;
  if (annualFee === undefined) throw new DomainError('internal', msg('credit.feeMissing'));
  const share = BigInt(annualFee) * BigInt(amount.milliPct) * BigInt(count);
  return Number(share / (100_000n * partsOfYear[amount.period]));
};

type Extent = Pick<BreachFact, 'overrunMs' | 'lateMs' | 'availabilityPct'>;

export const isZero = (amount: CreditAmount): boolean => 'fixed' in amount && amount.fixed === 0;

/** The amount of the worst band that the breach reaches, or else the clause's own. */
export const baseAmount = (
  { amount, bands = [] }: CreditClause,
  { overrunMs, availabilityPct = 100 }: Extent,
): CreditAmount =>
  bands.findLast((band) => ('below' in band ? availabilityPct < band.below : overrunMs > band.overMs))
    ?.amount ?? amount;

/** What a clause grants for a breach, before caps. An overrun of a second has started its first hour. */
export const amountFor = (clause: CreditClause, breach: Extent, annualFee: number | undefined): number => {
  const { perOverrun } = clause;
  const base = times(baseAmount(clause, breach), 1, annualFee);
  if (!perOverrun) return base;
  const { overrunMs, lateMs = overrunMs } = breach;
  const started = Math.ceil((perOverrun.time === 'wall' ? lateMs : overrunMs) / perOverrun.everyMs);
  // The overrun is zero until the clock stops, and a penalty on its own must not be proposed as nothing.
  return base + times(perOverrun.amount, isZero(clause.amount) ? Math.max(1, started) : started, annualFee);
};

/** The cap of a whole month or year in minor units; Infinity if there is none. */
export const capFor = (caps: CreditCaps, period: 'month' | 'year', annualFee: number | undefined): number => {
  const percent = caps[`${period}Percent`];
  const share =
    percent === undefined ? Infinity : times({ milliPct: Math.round(percent * 1_000), period }, 1, annualFee);
  return Math.min(caps[period] ?? Infinity, share);
};
