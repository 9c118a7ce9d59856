import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['requirement', 'revalidation', 'training'],
  periodicTasks: { remindOfRegulations: 'reminders' },
});
