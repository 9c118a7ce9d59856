import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: [
    'annual-review',
    'assessment',
    'contract-year',
    'document',
    'drill',
    'health-check',
    'monitor',
    'protection',
    'security-review',
    'statement',
    'training',
  ],
});
