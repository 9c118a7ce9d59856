import { weakenedClauses } from '@perennial/domain/contracts/concession/weakened';
import { checkContract } from '@perennial/domain/contracts/contract/check';
import type { ContractDraft } from '@perennial/domain/contracts/contract/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import type { RenewalCheck } from '../../../hooks.ts';
import type { Store } from '../../../store.ts';
import { reportOf } from '../rules.ts';

/** Compares a contract version with the renewal that the customer has signed for the time in which it takes effect. */
export const againstRenewal = async (
  store: Store,
  scope: Scope,
  draft: ContractDraft,
  effectiveFrom: number,
): Promise<RenewalCheck | undefined> => {
  const day = dateAt(draft.timeZone, effectiveFrom);
  const { items } = await store.annualReviews.list(scope, { state: 'accepted', customer: draft.customer });
  for (const review of items.toReversed()) {
    const [{ renewal }, checked] = [reportOf(review), checkContract(review.draft)];
    if ('errors' in checked || day > renewal.to) continue;
    const signed = checked.contract;
    if (signed.id !== draft.id && (renewal.isAmendment || draft.from !== renewal.from)) continue;
    const worse = weakenedClauses(signed, draft);
    const hasOtherTerm = signed.from !== draft.from || signed.to !== draft.to;
    return {
      no: review.no,
      worse,
      hasOtherTerm,
      isAsSigned: worse.length === 0 && !hasOtherTerm && day === renewal.from,
    };
  }
  return undefined;
};
