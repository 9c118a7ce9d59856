import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['protection'],
  periodicTasks: { sweepBackups: 'protection' },
});
