import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['backup-policy', 'protection'],
  subjects: { drill: '/prevention?tab=drills&id=' },
  jobs: { drill: { activities: ['loadDrill', 'runDrillStep', 'endDrill'] } },
  periodicTasks: { requestDueDrills: 'protection' },
});
