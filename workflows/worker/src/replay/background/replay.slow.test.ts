import { join } from 'node:path';
import { jobKinds } from '@perennial/domain/background/rules';
import { testReplays } from '../testing/flow-replays.ts';

const names = [
  ...jobKinds,
  'drift-check',
  'digests',
  'reminders',
  'shipped-holidays',
  'diagnosis',
  'erp-query',
  'erp-query-local',
];

testReplays({
  folder: join(import.meta.dirname, 'histories'),
  paths: names.map((name) => ({ name, parts: [] })),
  tampered: ['erasure', 'reminders'],
});
