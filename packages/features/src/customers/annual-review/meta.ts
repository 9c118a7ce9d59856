import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['assessment', 'contract-year', 'monitor', 'problem', 'renewal', 'statement', 'survey'],
  permissions: {
    // Choose an option of a renewal proposal, or decline it. Only the customer's owner can sign the choice.
    'renewal.decide': ['customer-owner', 'lead', 'project-manager'],
  },
  subjects: { annualreview: '/annual-reviews/' },
  jobs: {
    'annual-review': {
      follows: [{ record: 'annual-review', subject: 'annualreview' }],
      activities: ['followAnnualReview'],
    },
  },
});
