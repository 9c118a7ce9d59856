/** The default checklist. At a MySQL site, `inDialect` replaces its queries. */

import {
  failedJobs,
  longTransactions,
  slowQueries,
  tableSizes,
} from '@perennial/domain/prevention/probe/built-in-queries';
import type { Probe } from '@perennial/domain/prevention/probe/rules';
import type { ChecklistItem, PlanSettings } from '../rules.ts';

export const defaultChecklist: ChecklistItem[] = [
  { id: 'availability', kind: 'availability' },
  { id: 'response-time', kind: 'response-time', max: 2_000 },
  { id: 'slow-queries', kind: 'probe', max: 1_000, unit: 'ms', probe: slowQueries.postgresql },
  { id: 'long-transactions', kind: 'probe', max: 600, unit: 's', probe: longTransactions.postgresql },
  { id: 'table-growth', kind: 'table-growth', max: 50, probe: tableSizes.postgresql },
  { id: 'disk', kind: 'capacity', resource: 'disk' },
  { id: 'database', kind: 'capacity', resource: 'database' },
  { id: 'failed-jobs', kind: 'probe', max: 0, probe: failedJobs.postgresql },
  { id: 'backup-age', kind: 'backup-age' },
  { id: 'certificate', kind: 'certificate', min: 30 },
  { id: 'version-drift', kind: 'version-drift' },
];

export const defaultPlan: PlanSettings = {
  enabled: true,
  every: 'month',
  day: 1,
  hour: 6,
  graceDays: 5,
  checklist: defaultChecklist,
};

/** The probe that an item runs at a site, if any. */
export const probeOf = ({ kind, probe }: ChecklistItem, url: string | undefined): Probe | undefined => {
  if (probe || kind !== 'certificate') return probe;
  if (!url?.toLowerCase().startsWith('https:')) return undefined;
  return { how: 'certificate', host: 'site', port: Number(new URL(url).port || 443), timeoutMs: 10_000 };
};
