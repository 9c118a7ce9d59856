import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  permissions: { 'site.retention': ['engineer', 'lead', 'administrator', 'qa', 'project-manager'] },
  subjects: { retention: '/sites/' },
  periodicTasks: { removeExpiredCopies: 'retention' },
});
