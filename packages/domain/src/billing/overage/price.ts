import type { Entitlement } from '../../contracts/entitlement/rules.ts';

/** The price of units at a rate per hour, day or item, in minor units. A fraction is dropped. */
export const priceOf = (unit: Entitlement['unit'], units: number, rate = 0): number =>
  Math.trunc((units * rate) / (unit === 'hours' ? 3_600_000 : 1));
