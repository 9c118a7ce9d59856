import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['amendment'],
  subjects: { renewal: '/records/renewals/' },
  jobs: {
    'renewal': { follows: [{ record: 'renewal', subject: 'renewal' }] },
    'offer-withdrawal': {},
    'ticket-cover': {},
  },
});
