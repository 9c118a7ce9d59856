import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['bi', 'health-check', 'monitor', 'security-review'],
  permissions: {
    'site.test': ['engineer', 'lead', 'administrator'],
  },
});
