import { readers, staff } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['monitor'],
  permissions: {
    // A customer reads only its own part of a problem.
    'problem.read': [...readers, 'administrator', 'auditor'],
    'problem.write': [...staff, 'qa', 'project-manager'],
  },
  periodicGroups: { 'problems': { everyMs: 60_000, offsetMs: 45_000 } },
  periodicTasks: { sweepProblems: 'problems' },
});
