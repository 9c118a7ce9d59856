import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['protection', 'security-review'],
  periodicTasks: { sweepAdvisories: 'protection' },
});
