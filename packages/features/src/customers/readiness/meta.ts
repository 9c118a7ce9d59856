import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['backup-policy', 'bi', 'drill', 'health-check', 'monitor', 'security-review'],
});
