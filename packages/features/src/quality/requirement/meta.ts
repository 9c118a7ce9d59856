import { readers } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  permissions: {
    'requirement.read': [...readers, 'administrator', 'auditor'],
    // A customer's users write only their own. Probes also need `product.write`.
    'requirement.write': ['engineer', 'lead', 'qa', 'project-manager', 'customer', 'customer-owner'],
    'requirement.evidence': ['engineer', 'lead', 'qa', 'administrator'],
  },
});
