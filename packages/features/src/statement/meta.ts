import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  permissions: {
    // Freeze a statement of account for the customer's owner to sign.
    'statement.submit': ['customer-owner', 'lead', 'project-manager', 'administrator'],
  },
  subjects: { statement: '/statements/' },
});
