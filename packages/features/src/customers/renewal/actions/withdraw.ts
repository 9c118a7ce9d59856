/** Ends offers, and the approvals that would otherwise keep reminding the owner of them. */

import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Session } from '@perennial/store/core/transaction';
import type { Store } from '../../../store.ts';
import type { Renewal } from '../records.ts';
import { showInReview } from './show-in-review.ts';

export const queueWithdrawal = async (
  store: Store,
  session: Session,
  { tenant, approval }: Pick<Renewal, 'tenant' | 'approval'>,
): Promise<void> => {
  if (approval) await store.jobs.queue(session, 'offer-withdrawal', { tenant, id: approval });
};

export const endRenewal = (
  store: Store,
  scope: Scope,
  no: string,
  state: 'withdrawn' | 'entered',
): Promise<unknown> =>
  store.renewals.update(
    scope,
    no,
    (old) => (old.state === 'pending' ? { record: { ...old, state }, action: state } : undefined),
    async (session, record) => {
      await queueWithdrawal(store, session, record);
      await showInReview(store, session, scope, record);
    },
  );

/** The owner may have confirmed an offer that its job has not applied yet. */
const requireUnanswered = async (store: Store, scope: Scope, no: string | undefined): Promise<void> => {
  if (no && (await store.approvals.get(scope, no))?.state === 'approved')
    throw new DomainError('record.illegalTransition', msg('renewal.justConfirmed'));
};

export const withdrawOpenOffer = async (
  store: Store,
  scope: Scope,
  contract: string,
  keeps?: (offer: Renewal) => boolean,
): Promise<void> => {
  const { items: offers } = await store.renewals.list(scope, { contract, state: 'pending' });
  for (const { no, approval } of offers.filter((one) => !one.onPaper && !keeps?.(one))) {
    await requireUnanswered(store, scope, approval);
    await endRenewal(store, scope, no, 'withdrawn');
  }
};

/** Withdraws a contract's open offer, and the proposals of its annual reviews. The reviews themselves stay. */
export const withdrawOffers: typeof withdrawOpenOffer = async (store, scope, contract, keeps) => {
  await withdrawOpenOffer(store, scope, contract, keeps);
  for (const { no, state, choice } of (await store.annualReviews.list(scope, { contract })).items) {
    if (state === 'accepting') await requireUnanswered(store, scope, choice?.approval);
    await store.annualReviews.update(
      scope,
      no,
      (old) => {
        if (old.hasNoOffer || old.state === 'accepted' || old.state === 'returned') return undefined;
        const next = old.state === 'accepting' ? 'signed' : old.state;
        return { record: { ...old, state: next, hasNoOffer: true }, action: 'offer-withdrawn' };
      },
      (session, record) => queueWithdrawal(store, session, { ...record, approval: record.choice?.approval }),
    );
  }
};
