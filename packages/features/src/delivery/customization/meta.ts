import { readers, requesters } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['statement'],
  permissions: {
    'customization.read': [...readers, 'administrator', 'auditor'],
    'customization.request': requesters,
    'customization.write': ['engineer', 'lead', 'project-manager'],
  },
  subjects: { customization: '/customizations/' },
  jobs: {
    'customization': {
      follows: [{ record: 'customization', subject: 'customization' }],
      activities: ['followCustomization'],
    },
  },
});
