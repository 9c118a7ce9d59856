import { msg } from '@perennial/messages/message';
import type { GatesOf } from '../../gate.ts';
import type { meta } from './meta.ts';

export const gates: GatesOf<typeof meta> = {
  annualreview: {
    reserved: msg('annualReview.ownGate'),
    facts: { permission: 'fee.read', describe: async () => undefined },
    async whyStale(store, scope, { gate, subject }) {
      const review = gate === 'renewal' ? await store.annualReviews.get(scope, subject.id) : undefined;
      return review?.hasNoOffer === true && msg('renewal.withdrawn');
    },
  },
};
