import { superseded } from '@perennial/feature-kit/gate/facts';
import { msg } from '@perennial/messages/message';
import type { Describe, GatesOf } from '../gate.ts';
import type { meta } from './meta.ts';
import { isAmendedSince } from './queries/amended.ts';

/** The summary knows only the amendments before the request. */
const describe: Describe = async (store, scope, { subject, gate, state, openedAt }) => {
  const review =
    gate === 'renewal' && state === 'pending' && (await store.annualReviews.get(scope, subject.id));
  return review && (await isAmendedSince(store, scope, { ...review, openedAt })) ? superseded : undefined;
};

export const gates: GatesOf<typeof meta> = {
  annualreview: {
    reserved: msg('annualReview.ownGate'),
    facts: { permission: 'fee.read', describe },
    async whyStale(store, scope, { gate, subject }) {
      const review = gate === 'renewal' ? await store.annualReviews.get(scope, subject.id) : undefined;
      return review?.hasNoOffer === true && msg('renewal.withdrawn');
    },
  },
};
