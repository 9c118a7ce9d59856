import { authors } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  permissions: {
    // Request types, ticket rules, and other people's shared views.
    'automation.write': ['lead', 'administrator'],
    // Also to see shared views, which may name customers and tags.
    'saved-view.share': authors,
  },
  jobs: { 'ticket-rule': {} },
});
