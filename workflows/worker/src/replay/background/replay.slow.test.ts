import { join } from 'node:path';
import { hasOwnWorkflow, jobKinds } from '@perennial/domain/platform/background/rules';
import { testReplays } from '../testing/flow-replays.ts';

const names = [
  ...jobKinds.filter(hasOwnWorkflow),
  'job',
  'drift-check',
  'digests',
  'reminders',
  'shipped-holidays',
  'capacity',
  'contract-years',
  'health-check-plans',
  'problems',
  'protection',
  'periodic-work',
  'due-health-check',
  'due-quarterly-reports',
  'quarterly-report',
  'migration-job',
  'try-check',
  'site-test',
  'diagnosis',
  'erp-query',
  'erp-query-local',
];

testReplays({
  folder: join(import.meta.dirname, 'histories'),
  paths: names.map((name) => ({ name, parts: [] })),
  tampered: ['erasure', 'reminders'],
});
