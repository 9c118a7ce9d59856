/**
 * Runs contract years' real workflow while the Temporal server skips its waits, for the demo and the benchmark. It needs
 * a server with time skipping enabled, as the local stack's is.
 */
import { randomUUID } from 'node:crypto';
import { withHeartbeat } from '@perennial/activities/delivery/migration/heartbeat';
import type { YearProgress } from '@perennial/definitions/customers/contract-year/contract';
import type { Job } from '@perennial/domain/platform/background/rules';
import { summaryLine } from '@perennial/domain/text/rules';
import { progressOfYear } from '@perennial/features/customers/contract-year/actions/progress';
import type { Store } from '@perennial/features/store';
import { vendorDisplays } from '@perennial/store/vendor-display';
import { connectTemporal } from '@perennial/temporal/connect';
import { jobWorkflowId } from '@perennial/temporal/ids';
import { skippingClient } from '@perennial/temporal/testing/skipping-client';
import type { WorkflowHandle } from '@temporalio/client';
import { DefaultLogger, NativeConnection, Runtime, Worker } from '@temporalio/worker';
import { bundleWorkflows } from '../bundle.ts';

type History = Awaited<ReturnType<WorkflowHandle['fetchHistory']>>;

export type YearPlay = {
  temporal: { address: string; namespace: string };
  consoleUrl: string;
  jobs: readonly Job[];
  /** The year's time when its workflow starts. */
  from: number;
  /** The workflow is also woken at these times, as it would be by new evidence. Ascending. */
  wakeAt: readonly number[];
  /** Runs one step at the year's time, with a store whose clock is that time. */
  around: (
    job: Job,
    at: number,
    step: (store: Store) => Promise<YearProgress | null>,
  ) => Promise<YearProgress | null>;
};

/**
 * Resolves when every year is closed. Returns, for each, the number of events in each run of its workflow. No other
 * worker may be running in this process.
 */
export const playYears = async ({
  temporal,
  consoleUrl,
  jobs,
  from,
  wakeAt,
  around,
}: YearPlay): Promise<number[][]> => {
  Runtime.install({ logger: new DefaultLogger('ERROR') });
  const { address, namespace } = temporal;
  const queue = `year-${randomUUID()}`;
  const shifts = new Map<string, number>();
  const advanceContractYear = async (job: Job, workflowTime: number): Promise<YearProgress | null> => {
    const shift = shifts.get(job.id) ?? workflowTime - from;
    shifts.set(job.id, shift);
    const at = workflowTime - shift;
    const progress = await around(job, at, (store) => {
      // The relay goes by the real clock, and would take the workflow for lost.
      const setDue: Store['jobs']['setDue'] = (kind, of) =>
        store.jobs.setDue(kind, of, Date.now() + 3_600_000);
      const deps = { store: { ...store, jobs: { ...store.jobs, setDue } }, now: () => at, consoleUrl };
      return withHeartbeat(async () =>
        progressOfYear(deps, job, (await vendorDisplays(store)(job.tenant)).locale),
      );
    });
    if (!progress?.wait) return progress;
    const until = Math.min(progress.wait.until, wakeAt.find((one) => one > at) ?? Infinity);
    return { ...progress, wait: { ...progress.wait, until, ms: Math.max(1, until - at) } };
  };

  const [{ connection }, native] = await Promise.all([
    connectTemporal(temporal),
    NativeConnection.connect({ address }),
  ]);
  const { workflow } = skippingClient(connection, namespace);
  const play = async (job: Job): Promise<number[]> => {
    const workflowId = jobWorkflowId('contract-year', job);
    const handle = await workflow.start('contract-year', {
      workflowId,
      taskQueue: `${queue}-flow`,
      args: [job],
      staticSummary: summaryLine('contract-year', job.id),
    });
    await handle.result();
    const lengths: number[] = [];
    for (let runId: string | null | undefined = handle.firstExecutionRunId; runId;) {
      const history: History = await workflow.getHandle(workflowId, runId).fetchHistory();
      const events = history.events ?? [];
      lengths.push(events.length);
      runId = events.at(-1)?.workflowExecutionContinuedAsNewEventAttributes?.newExecutionRunId;
    }
    return lengths;
  };
  try {
    const base = { connection: native, namespace };
    const flow = await Worker.create({
      ...base,
      taskQueue: `${queue}-flow`,
      workflowBundle: await bundleWorkflows(),
    });
    const io = await Worker.create({
      ...base,
      taskQueue: `${queue}-io`,
      activities: { advanceContractYear },
    });
    return await flow.runUntil(io.runUntil(Promise.all(jobs.map(play))));
  } finally {
    await Promise.all([native.close(), connection.close()]);
  }
};
