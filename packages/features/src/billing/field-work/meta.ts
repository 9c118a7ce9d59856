import { readers, staff } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['statement'],
  permissions: {
    // Remote sessions and on-site visits.
    'field-work.read': [...readers, 'administrator', 'auditor'],
    'field-work.write': staff,
    // Consent to a remote session, and sign or dispute a visit's report.
    'field-work.confirm': ['customer', 'customer-owner'],
  },
  jobs: { 'field-work': { follows: [{ record: 'visit' }, { record: 'remote-session' }] } },
  periodicTasks: { cancelUnusedSessions: 'reminders' },
});
