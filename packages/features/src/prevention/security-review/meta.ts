import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['backup-policy', 'drill', 'protection'],
  subjects: { review: '/prevention?tab=reviews&id=' },
  jobs: { 'security-review': { activities: ['runSecurityReview'] } },
  periodicTasks: { sweepSecurityReviews: 'protection' },
});
