import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: [
    'amendment',
    'annual-review',
    'assessment',
    'contract-year',
    'document',
    'drill',
    'health-check',
    'monitor',
    'protection',
    'renewal',
    'revalidation',
    'security-review',
    'statement',
    'training',
  ],
});
