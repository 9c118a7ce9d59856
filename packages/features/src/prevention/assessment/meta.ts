import { readers } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['bi', 'monitor'],
  permissions: {
    'assessment.read': [...readers, 'administrator', 'auditor'],
    'assessment.write': ['engineer', 'lead', 'project-manager'],
    'assessment.decide': ['customer-owner'],
  },
  subjects: { assessment: '/assessments/' },
  jobs: {
    'assessment': {
      follows: [{ record: 'assessment', subject: 'assessment' }],
      activities: ['followAssessment'],
    },
  },
});
