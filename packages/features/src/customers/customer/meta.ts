import { authors } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['inbox', 'lookup', 'monitor', 'renewal', 'survey'],
  permissions: { 'customer.read': authors },
});
