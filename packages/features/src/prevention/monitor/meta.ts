import { authors, readers } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['protection'],
  permissions: {
    'monitor.read': authors,
    'monitor.write': ['engineer', 'lead', 'administrator'],
    // Declaring a failure a false alarm.
    'availability.correct': ['lead'],
    // And the status of sites.
    'availability.read': [...readers, 'administrator', 'auditor'],
  },
  periodicGroups: { 'availability': { everyMs: 15 * 60_000 } },
  periodicTasks: { sweepSilentAgents: 'protection', settleAvailability: 'availability' },
});
