/** Workers whose activities are a test's own, on queues of their own at the shared server. */
import { skippingClient } from '@perennial/temporal/testing/skipping-client';
import { freshName } from '@perennial/testkit/stack/fresh';
import { Client, Connection } from '@temporalio/client';
import {
  DefaultLogger,
  NativeConnection,
  Runtime,
  Worker,
  type WorkflowBundleOption,
} from '@temporalio/worker';
import { bundleWorkflows } from '../bundle.ts';

export type Server = { address: string; namespace: string };
type Activities = { flow: object; io: object; copy?: object };

export const scriptedWorkers = async (
  { address, namespace }: Server,
  prefix: string,
  { flow, io, copy }: Activities,
) => {
  Runtime.install({ logger: new DefaultLogger('ERROR') });
  const name = freshName(prefix);
  const connection = await Connection.connect({ address });
  const native = await NativeConnection.connect({ address });
  const workflowBundle: WorkflowBundleOption = await bundleWorkflows();
  const taskQueue = `${name}-flow`;
  /** Serves the queues until the answer is called. */
  const hire = async (shutdownForceTime: '1s' | '10s' = '10s') => {
    const base = {
      connection: native,
      namespace,
      shutdownForceTime,
      shutdownGraceTime: 10,
      // As the shipped workers hear of it that work is no longer wanted.
      maxHeartbeatThrottleInterval: '2s',
    } as const;
    const workers = await Promise.all([
      Worker.create({ ...base, taskQueue, workflowBundle, activities: flow }),
      Worker.create({ ...base, taskQueue: `${name}-io`, activities: io }),
      ...(copy ? [Worker.create({ ...base, taskQueue: `${name}-copy`, activities: copy })] : []),
    ]);
    const running = Promise.all(workers.map((w) => w.run()));
    return async (): Promise<void> => {
      for (const worker of workers) worker.shutdown();
      await running;
    };
  };
  let dismiss = await hire();
  return {
    client: new Client({ connection, namespace }),
    skipping: skippingClient(connection, namespace),
    taskQueue,
    /** All workers go, as a process that is told to end; the answer hires others. */
    dismiss: async (): Promise<() => Promise<void>> => {
      await dismiss();
      return async () => {
        dismiss = await hire();
      };
    },
    stop: async (): Promise<void> => {
      await dismiss();
      await native.close();
      await connection.close();
    },
  };
};
