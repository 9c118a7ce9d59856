import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  permissions: {
    'retention.read': ['lead', 'administrator', 'security-administrator'],
    'retention.manage': ['administrator'],
    'retention.hold': ['administrator', 'security-administrator'],
  },
  // At 04:00 in China.
  periodicGroups: { 'retention': { everyMs: 24 * hourMs, offsetMs: 20 * hourMs } },
  periodicTasks: { purgeExpiredData: 'retention' },
});
