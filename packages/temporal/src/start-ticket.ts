import type { Level } from '@perennial/domain/desk/ticket/rules';
import { taskPriority } from '@perennial/domain/desk/ticket/scheduling/rules';
import { type Display, translator } from '@perennial/domain/platform/flow/display/rules';
import type { RecordIdentity } from '@perennial/domain/platform/flow/identity/rules';
import { markdownText, summaryLine } from '@perennial/domain/text/rules';
import type { Client } from '@temporalio/client';
import { TypedSearchAttributes } from '@temporalio/common';
import { searchAttributes } from './search-attributes.ts';
import { type Restart, startOnce } from './start-once.ts';
import { taskQueues } from './task-queues.ts';

export type TicketStart = Restart & {
  workflowId: string;
  /** Argument of the workflow, JSON. */
  input: { record: RecordIdentity; terms?: unknown; carried?: unknown };
  no: string;
  tenant: string;
  customer: string;
  site: string;
  module: string;
  level: Level;
  title: string;
  state: string;
  /** The nearest due instant, epoch ms. */
  dueAt?: number | undefined;
  /** The next warning, due instant or escalation step. Default: `dueAt`. */
  nextDeadline?: number | undefined;
  /** The vendor's language and time zone. */
  display?: Display | undefined;
  /** The record's URL, shown in Temporal UI. */
  link?: string;
  taskQueue?: string;
};

const attributesOf = (t: TicketStart): TypedSearchAttributes =>
  new TypedSearchAttributes([
    { key: searchAttributes.tenant, value: t.tenant },
    { key: searchAttributes.kind, value: 'ticket' },
    { key: searchAttributes.phase, value: t.state },
    { key: searchAttributes.slaState, value: 'running' },
    { key: searchAttributes.priority, value: [t.level] },
    { key: searchAttributes.customer, value: t.customer },
    { key: searchAttributes.site, value: t.site },
    { key: searchAttributes.module, value: [t.module] },
    ...(t.dueAt === undefined
      ? []
      : [
          { key: searchAttributes.slaDueAt, value: new Date(t.dueAt) },
          { key: searchAttributes.nextDeadline, value: new Date(t.nextDeadline ?? t.dueAt) },
        ]),
  ]);

/** Starts a ticket's workflow. Starting it twice, even after it has ended, is normal and changes nothing. */
export const startTicket = async (client: Client, t: TicketStart): Promise<void> => {
  const { no, site, module, link, display } = t;
  const say = translator(display);
  const details = [
    markdownText(say(`站点 ${site}，模块 ${module}`, `Site ${site}, module ${module}`)),
    ...(link
      ? [`[${say('工单', 'Ticket')}](${link}) · [${say('时间线', 'Timeline')}](${link}/timeline)`]
      : []),
  ];
  await startOnce(
    client,
    'ticket',
    { ...t.input, display, plansWallTime: true },
    {
      workflowId: t.workflowId,
      taskQueue: t.taskQueue ?? taskQueues.flow,
      restart: t.restart,
      typedSearchAttributes: attributesOf(t),
      staticSummary: summaryLine(no, t.level, t.customer, t.title),
      staticDetails: details.join('\n\n'),
      priority: { priorityKey: taskPriority[t.level], fairnessKey: t.tenant.slice(0, 64) },
    },
  );
};
