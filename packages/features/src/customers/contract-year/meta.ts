import { readers } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['health-check', 'monitor'],
  permissions: {
    'contract-year.read': [...readers, 'administrator', 'auditor'],
    'contract-year.export': ['customer-owner', 'lead', 'project-manager', 'administrator', 'auditor'],
  },
  jobs: {
    'contract-year': { follows: [{ record: 'contract-year' }], activities: ['advanceContractYear'] },
  },
  periodicGroups: { 'contract-years': { everyMs: 60_000, offsetMs: 15_000, atStart: true } },
  periodicTasks: { sweepContractYears: 'contract-years' },
});
