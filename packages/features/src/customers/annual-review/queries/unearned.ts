import { isConclusive } from '@perennial/domain/contracts/coverage/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { spanOf } from '@perennial/domain/time/dates';
import type { Store } from '../../../store.ts';
import { type AnnualReview, reportOf } from '../rules.ts';

/** Whether its figures raised the fee, although the records have since turned out to cover too little of the year. */
export const hasUnearnedRise = async (
  { contracts, openings }: Pick<Store, 'contracts' | 'openings'>,
  scope: Scope,
  review: AnnualReview,
): Promise<boolean> => {
  const { renewal, year, unmeasured: stated } = reportOf(review);
  const hasRise = renewal.feeAdjustment?.steps.some(({ by, milliPct }) => by && milliPct > 0);
  const contract = hasRise && (await contracts.get(scope, review.contract));
  if (!contract || (stated?.coverage && !isConclusive(stated.coverage))) return false;
  const { startsAt: from, endsAt } = spanOf(contract.timeZone, year);
  const { coverage } =
    (await openings.unmeasured(scope, contract, { from, to: Math.min(endsAt, review.openedAt) })) ?? {};
  return coverage !== undefined && !isConclusive(coverage);
};
