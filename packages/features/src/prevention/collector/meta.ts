import { staff } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['monitor'],
  permissions: {
    'collector.run': staff,
    'collector.output': staff,
  },
  jobs: { 'ticket-evidence': {}, 'collector-run': {} },
});
