import { authors } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['backup-policy', 'bi', 'health-check', 'monitor', 'security-review'],
  permissions: {
    'product.read': [...authors, 'auditor'],
    'product.write': ['engineer', 'lead'],
  },
});
