import { readers } from '@perennial/domain/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['health-check', 'monitor'],
  permissions: {
    'contract-year.read': [...readers, 'administrator', 'auditor'],
    'contract-year.export': ['customer-owner', 'lead', 'project-manager', 'administrator', 'auditor'],
  },
});
