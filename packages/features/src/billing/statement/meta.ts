import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { readers } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  permissions: {
    // Freeze a statement of account for the customer's owner to sign.
    'statement.submit': ['customer-owner', 'lead', 'project-manager', 'administrator', 'bookkeeper'],
    'receivable.read': ['lead', 'project-manager', 'administrator', 'bookkeeper'],
    // Statements and ledgers. They are withheld wherever the fee is.
    'account.read': [...readers, 'administrator', 'auditor', 'bookkeeper'],
    'account.export': [...readers, 'administrator', 'auditor', 'bookkeeper'],
    // Price a visit or a training.
    'price.write': ['engineer', 'lead', 'project-manager', 'administrator'],
  },
  // At 01:00 in China.
  periodicGroups: { 'ledgers': { everyMs: 24 * hourMs, offsetMs: 17 * hourMs, atStart: true } },
  periodicTasks: { postLedgers: 'ledgers' },
  subjects: { statement: '/statements/' },
});
