import type { Per } from '../../contracts/entitlement/rules.ts';

/** How many of them make a year. */
export const partsOfYear: Record<Per, bigint> = { year: 1n, quarter: 4n, month: 12n };

/** What kind of period `2026`, `2026-Q1` or `2026-03` names. */
export const perOf = (period: string): Per => {
  if (period.length === 4) return 'year';
  return period.includes('Q') ? 'quarter' : 'month';
};

/** The part of a year's fee that a period is owed; minor units, floored. */
export const feeFor = (period: string, annual: number): number =>
  Number(BigInt(annual) / partsOfYear[perOf(period)]);
