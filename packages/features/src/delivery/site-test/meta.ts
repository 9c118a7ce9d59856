import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['bi', 'collector', 'health-check', 'monitor', 'security-review', 'site-retention'],
  permissions: {
    'site.test': ['engineer', 'lead', 'administrator'],
    // Staff only: a server's databases may be those of several customers.
    'site.survey': ['engineer', 'lead', 'administrator', 'qa', 'project-manager'],
  },
});
