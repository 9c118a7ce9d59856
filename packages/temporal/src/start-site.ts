import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { type Display, describedAs, waveName } from '@perennial/domain/platform/flow/display/rules';
import { summaryLine } from '@perennial/domain/text/rules';
import type { WorkflowStartOptions } from '@temporalio/client';
import { TypedSearchAttributes } from '@temporalio/common';
import { upgradeWorkflowId, waveWorkflowId } from './ids.ts';
import { searchAttributes } from './search-attributes.ts';
import { taskQueues } from './task-queues.ts';

export type SiteStart = {
  record: Pick<SiteUpgrade, 'tenant' | 'upgrade' | 'site' | 'wave' | 'customer' | 'workflow'>;
  /** It does not wait for its wave to give it a concurrency slot. */
  isFree: boolean;
  /** The vendor's language and time zone. */
  display?: Display;
  taskQueue?: string;
};

/** Options that start a site's workflow unless it is running. The workflow loads the record itself. */
export const siteStart = (
  { record, isFree, display, taskQueue = taskQueues.flow }: SiteStart,
  order?: { name: 'report' },
): WorkflowStartOptions & { workflowIdConflictPolicy: 'USE_EXISTING' } => {
  const { tenant, upgrade, site, wave, customer, workflow } = record;
  const parent = wave === 0 ? upgradeWorkflowId(tenant, upgrade) : waveWorkflowId(tenant, upgrade, wave);
  return {
    workflowId: workflow.id,
    taskQueue,
    args: [{ tenant, upgrade, site, parent: { workflowId: parent }, isFree: isFree || wave === 0, order }],
    workflowIdConflictPolicy: 'USE_EXISTING',
    workflowIdReusePolicy: 'ALLOW_DUPLICATE',
    typedSearchAttributes: new TypedSearchAttributes([
      { key: searchAttributes.tenant, value: tenant },
      { key: searchAttributes.kind, value: 'site-upgrade' },
      { key: searchAttributes.customer, value: customer },
      { key: searchAttributes.site, value: site },
    ]),
    ...describedAs({ no: upgrade, summary: summaryLine(upgrade, site, waveName(wave, display)) }, display),
    priority: { priorityKey: 2, fairnessKey: tenant.slice(0, 64) },
  };
};
