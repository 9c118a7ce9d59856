/** Converts credit clauses to the shape that the form edits, and back. */
import type { Contract, CreditAmount, CreditClause } from '@perennial/client/client';

type Credits = NonNullable<Contract['credits']>;

const dayMs = 86_400_000;

/** Applies `convert` to every amount of money. */
export const creditsWithMoney = (
  { caps, clauses }: Credits,
  convert: (amount: number) => number,
): Credits => {
  const converted = <T extends { amount: CreditAmount }>(one: T): T =>
    one.amount.fixed === undefined ? one : { ...one, amount: { fixed: convert(one.amount.fixed) } };
  return {
    caps: {
      ...caps,
      ...(caps.month && { month: convert(caps.month) }),
      ...(caps.year && { year: convert(caps.year) }),
    },
    clauses: clauses.map((clause) => ({
      ...converted(clause),
      ...(clause.bands && { bands: clause.bands.map(converted) }),
      ...(clause.perOverrun && { perOverrun: converted(clause.perOverrun) }),
    })),
  };
};

type Priced = { basis?: string; amount?: CreditAmount };

const priceIn = (amount: CreditAmount): Priced =>
  amount.fixed === 0 ? { basis: 'none' } : { basis: amount.fixed === undefined ? 'share' : 'fixed', amount };

const priceOut = ({ basis, amount = {} }: Priced): CreditAmount => (basis === 'none' ? { fixed: 0 } : amount);

const overrunIn = ({ everyMs, time, amount }: NonNullable<CreditClause['perOverrun']>) => ({
  ...priceIn(amount),
  everyMs,
  unit: time && everyMs === dayMs ? 'day' : (time ?? 'open'),
});

const overrunOut = ({ unit, everyMs, ...price }: ReturnType<typeof overrunIn>) => ({
  everyMs: unit === 'day' ? dayMs : everyMs,
  ...(unit !== 'open' && { time: 'wall' as const }),
  amount: priceOut(price),
});

export const clauseIn = ({ amount, bands, perOverrun, ...clause }: CreditClause) => ({
  ...clause,
  ...priceIn(amount),
  bands: bands?.map(({ amount: own, ...limit }) => ({ ...limit, ...priceIn(own) })),
  perOverrun: perOverrun && overrunIn(perOverrun),
});

export const clauseOut = (edited: ReturnType<typeof clauseIn>): CreditClause => {
  const { basis: _, on = {}, bands, perOverrun, ...clause } = edited;
  return {
    ...clause,
    on,
    amount: priceOut(edited),
    ...(bands && { bands: bands.map(({ basis: _basis, ...band }) => ({ ...band, amount: priceOut(band) })) }),
    ...(perOverrun?.unit && { perOverrun: overrunOut(perOverrun) }),
  };
};
