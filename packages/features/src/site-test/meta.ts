import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['monitor'],
  permissions: {
    'site.test': ['engineer', 'lead', 'administrator'],
  },
});
