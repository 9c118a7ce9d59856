import type { Scope } from '@perennial/domain/scope/rules';
import type { Session } from '@perennial/store/core/transaction';
import type { Store } from '../../../store.ts';
import type { Renewal } from '../records.ts';

/** Shows the state of an offer in the annual review whose option it is. `agreed` is what its confirmation has led to. */
export const showInReview = async (
  store: Store,
  session: Session,
  scope: Scope,
  { no, option, state, approval, remark, signer, next }: Renewal,
  agreed?: Record<string, unknown>,
): Promise<void> => {
  if (!option) return;
  await (await store.annualReviews.within(session)).update(scope, option.review, (old) => {
    const choice = { option: option.number, renewal: no, approval };
    if (state === 'pending') {
      const record = { ...old, state: 'accepting' as const, choice, remark: undefined, decidedAt: undefined };
      return { record, action: approval ? 'signature-requested' : 'option-chosen' };
    }
    if (state !== 'confirmed')
      return { record: { ...old, state: 'signed', remark }, action: 'returned', reason: remark };
    const signed = { ...choice, signer: signer && { ...signer, role: 'customer-owner' } };
    return {
      record: { ...old, state: 'accepted', choice: signed, draft: agreed, next, decidedAt: signer?.at },
      action: 'accepted',
    };
  });
};
