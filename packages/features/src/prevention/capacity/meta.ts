import { staff } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  permissions: {
    'capacity.write': staff,
  },
  periodicGroups: { 'capacity': { everyMs: 60 * 60_000, offsetMs: 20 * 60_000 } },
  periodicTasks: { collectCapacity: 'capacity' },
});
