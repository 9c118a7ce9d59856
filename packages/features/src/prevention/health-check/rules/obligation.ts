import { isConclusive, itemCoverage } from '@perennial/domain/contracts/coverage/rules';
import type { HealthCheck } from '../rules.ts';

/** A check of only some sites, or one that is inconclusive at any, completes no obligation. */
export const completesObligation = ({ partial, results }: HealthCheck): boolean =>
  !partial && results.length > 0 && results.every(({ items }) => isConclusive(itemCoverage(items)));
