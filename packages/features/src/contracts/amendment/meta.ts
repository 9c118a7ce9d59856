import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  permissions: { 'amendment.request': ['customer-owner', 'lead', 'administrator'] },
  subjects: { amendment: '/contracts/' },
  jobs: { 'amendment-notice': {}, 'amendment-paper': {} },
});
