import { msg } from '@perennial/messages/message';
import { DomainError } from '../errors.ts';
import { partsOfYear } from '../fee/part-of-year.ts';
import type { CreditAmount, CreditClause } from './rules.ts';

/** `count` times an amount, in minor units; a percentage is floored once, over the whole. Exact in integers. */
const times = (amount: CreditAmount, count: number, annualFee: number | undefined): number => {
  if ('fixed' in amount) return amount.fixed * count;
  if (annualFee === undefined) throw new DomainError('internal', msg('credit.feeMissing'));
  const share = BigInt(annualFee) * BigInt(amount.milliPct) * BigInt(count);
  return Number(share / (100_000n * partsOfYear[amount.period]));
};

/** What a clause grants for a breach of this overrun, before caps. An overrun of a second has started its first hour. */
export const amountFor = (clause: CreditClause, overrunMs: number, annualFee: number | undefined): number => {
  const { amount, perOverrun } = clause;
  const base = times(amount, 1, annualFee);
  if (!perOverrun) return base;
  return base + times(perOverrun.amount, Math.ceil(overrunMs / perOverrun.everyMs), annualFee);
};
