import { hourMs } from '@perennial/domain/calendar/dates';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  permissions: {
    // Freeze a statement of account for the customer's owner to sign.
    'statement.submit': ['customer-owner', 'lead', 'project-manager', 'administrator'],
    'receivable.read': ['lead', 'project-manager', 'administrator'],
  },
  // At 01:00 in China.
  periodicGroups: { 'ledgers': { everyMs: 24 * hourMs, offsetMs: 17 * hourMs, atStart: true } },
  periodicTasks: { postLedgers: 'ledgers' },
  subjects: { statement: '/statements/' },
});
