import { readers, requesters } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['requirement'],
  permissions: {
    'revalidation.read': [...readers, 'administrator', 'auditor'],
    /** Each test also names a role. */
    'revalidation.test': requesters,
    'revalidation.write': ['engineer', 'lead', 'qa', 'project-manager', 'customer-owner'],
  },
  subjects: { revalidation: '/revalidations/' },
  jobs: { revalidation: { follows: [{ record: 'revalidation', subject: 'revalidation' }] } },
});
