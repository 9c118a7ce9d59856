import { anyone, readers, signers, staff } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  periodicGroups: { protection: { everyMs: 60_000, offsetMs: 30_000 } },
  permissions: {
    // Backup policies and drills of sites.
    'recovery.read': [...readers, 'administrator', 'auditor'],
    'recovery.write': ['engineer', 'lead'],
    // A site's backup job has a customer's key, which reaches no other customer.
    'recovery.report': [...anyone, 'customer-owner'],
    // Security reviews, incidents and advisories of sites.
    'site-security.read': [...staff, ...signers, 'administrator', 'auditor'],
    'site-security.write': ['engineer', 'lead'],
    // The vendor may prepare the decisions. Only the owner's signature makes them count.
    'site-security.decide': ['engineer', 'lead', 'customer-owner'],
    'site-security.incident': staff,
  },
});
