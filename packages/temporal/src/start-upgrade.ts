import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { type Display, describedAs, translator } from '@perennial/domain/platform/flow/display/rules';
import { markdownText, summaryLine } from '@perennial/domain/text/rules';
import type { Client } from '@temporalio/client';
import { TypedSearchAttributes } from '@temporalio/common';
import { runLinks, upgradeListLinks } from './run-links.ts';
import { searchAttributes } from './search-attributes.ts';
import { type Restart, startOnce } from './start-once.ts';
import { taskQueues } from './task-queues.ts';

export type UpgradeStart = Restart & {
  record: UpgradeRecord;
  /** The vendor's language and time zone. */
  display?: Display | undefined;
  /** The record's URL, shown in Temporal UI. */
  link?: string;
  /** The URL of its page in the console. */
  page?: string;
  /** The state to continue from, for a restart. */
  carried?: object;
  taskQueue?: string;
};

/** Starts an upgrade's workflow, which waits for `start`. Starting it twice, even after it has ended, changes nothing. */
export const startUpgrade = async (
  client: Client,
  { record, carried, link, page, display, restart, taskQueue = taskQueues.flow }: UpgradeStart,
): Promise<void> => {
  const { no, tenant, customer, phase, title, author, release } = record;
  const t = translator(display);
  const summary = summaryLine(no, record.customerName ?? customer ?? t('多个客户', 'fleet'), title);
  const details = [
    markdownText(`${t('升级至', 'Upgrade to')} ${release.product} ${release.version}`),
    ...runLinks(t, link, page),
    upgradeListLinks(t, client.options.namespace, tenant),
  ];
  await startOnce(
    client,
    'upgrade',
    { record, carried },
    {
      workflowId: record.workflow.id,
      taskQueue,
      restart,
      typedSearchAttributes: new TypedSearchAttributes([
        { key: searchAttributes.tenant, value: tenant },
        { key: searchAttributes.kind, value: 'upgrade' },
        { key: searchAttributes.phase, value: phase },
        ...(customer === undefined ? [] : [{ key: searchAttributes.customer, value: customer }]),
        { key: searchAttributes.release, value: [`${release.product}@${release.version}`] },
        { key: searchAttributes.assignee, value: author.id },
      ]),
      ...describedAs({ no, summary, details }, display),
      priority: { priorityKey: 3, fairnessKey: tenant.slice(0, 64) },
    },
  );
};
