import { type Display, describedAs, waveName } from '@perennial/domain/platform/flow/display/rules';
import { inParts } from '@perennial/domain/platform/flow/parts/rules';
import { summaryLine } from '@perennial/domain/text/rules';
import type { Client } from '@temporalio/client';
import { TypedSearchAttributes } from '@temporalio/common';
import { waveWorkflowId } from './ids.ts';
import { searchAttributes } from './search-attributes.ts';
import { taskQueues } from './task-queues.ts';

type WaveStart = {
  input: { tenant: string; upgrade: string; wave: { number: number; name: string } };
  display: Display;
  taskQueue?: string;
};

/** Starts a lost wave again, unless it is running. Its first start is its upgrade's job. */
export const startWave = async (
  client: Client,
  { input, display, taskQueue = taskQueues.flow }: WaveStart,
): Promise<void> => {
  const { tenant, upgrade, wave } = input;
  await client.workflow.start('wave', {
    workflowId: waveWorkflowId(tenant, upgrade, wave.number),
    taskQueue,
    args: inParts(input),
    workflowIdConflictPolicy: 'USE_EXISTING',
    typedSearchAttributes: new TypedSearchAttributes([
      { key: searchAttributes.tenant, value: tenant },
      { key: searchAttributes.kind, value: 'wave' },
    ]),
    ...describedAs(
      { no: upgrade, summary: summaryLine(upgrade, `${waveName(wave.number, display)} ${wave.name}`) },
      display,
    ),
    priority: { priorityKey: 3, fairnessKey: tenant.slice(0, 64) },
  });
};
