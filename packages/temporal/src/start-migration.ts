import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { type Display, describedAs, translator } from '@perennial/domain/platform/flow/display/rules';
import { markdownText, summaryLine } from '@perennial/domain/text/rules';
import type { Client } from '@temporalio/client';
import { TypedSearchAttributes } from '@temporalio/common';
import { runLinks } from './run-links.ts';
import { searchAttributes } from './search-attributes.ts';
import { type Restart, startOnce } from './start-once.ts';
import { taskQueues } from './task-queues.ts';

export type MigrationStart = Restart & {
  record: MigrationRecord;
  /** The vendor's language and time zone. */
  display?: Display | undefined;
  /** The record's URL, shown in Temporal UI. */
  link?: string;
  /** The URL of its page in the console. */
  page?: string;
  /** How long a worker may say nothing before another gets its work, in ms. Default 45,000. */
  heartbeatMs?: number;
  /** The state to continue from, for a restart. */
  carried?: object;
  taskQueue?: string;
};

/** Starts a run's workflow, which waits for `start`. Starting it twice, even after it has ended, changes nothing. */
export const startMigration = async (
  client: Client,
  { record, carried, link, page, display, heartbeatMs, restart, taskQueue = taskQueues.flow }: MigrationStart,
): Promise<void> => {
  const { no, tenant, customer, site, phase, title, author } = record;
  const t = translator(display);
  const details = [
    markdownText(t(`站点 ${site} 的数据迁移`, `Data migration of site ${site}`)),
    ...runLinks(t, link, page),
  ];
  await startOnce(
    client,
    'migration',
    { record, carried, ...(heartbeatMs === undefined ? {} : { heartbeatMs }) },
    {
      workflowId: record.workflow.id,
      taskQueue,
      restart,
      typedSearchAttributes: new TypedSearchAttributes([
        { key: searchAttributes.tenant, value: tenant },
        { key: searchAttributes.kind, value: 'migration' },
        { key: searchAttributes.phase, value: phase },
        { key: searchAttributes.customer, value: customer },
        { key: searchAttributes.site, value: site },
        { key: searchAttributes.assignee, value: author.id },
      ]),
      ...describedAs({ no, summary: summaryLine(no, customer, site, title), details }, display),
      priority: { priorityKey: 3, fairnessKey: tenant.slice(0, 64) },
    },
  );
};
