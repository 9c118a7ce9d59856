/** The process that copies bulk: beside the flows and not within them, so that a ticket never waits for a table. */
import { constants, getPriority, setPriority } from 'node:os';
import { taskQueues } from '@perennial/temporal/task-queues';
import { createCopyWorker } from './copy-worker.ts';
import { runProcess } from './process.ts';

// Where both share a machine, whoever answers people comes first. Threads made from here on inherit it.
// Only root may raise a priority, so one that is lower already is kept.
setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
await runProcess('copy-worker', async (deps) => [await createCopyWorker(deps, taskQueues.copy)]);
