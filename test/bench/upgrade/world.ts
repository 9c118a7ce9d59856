/** Temporal and a store; ours and the baseline each with a worker in a process of its own. */
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { connectTemporal } from '@perennial/temporal/connect';
import { startStack } from '@perennial/testkit/stack/start';
import type { Client } from '@temporalio/client';
import { type Beside, startBeside } from '../beside.ts';
import type { Windows } from './simulated-windows.ts';

export type World = {
  client: Client;
  /** For the baseline, in the namespace where its worker polls. */
  bareClient: Client;
  store: Store;
  bareQueue: string;
  /** A worker for simulated sites; see `worker.ts`. Default: steps that pass at once, and no windows. */
  hire: (queue: string, of?: { stepMs: number; windows: Windows }) => Promise<Beside>;
  stop: () => Promise<void>;
};

const weighed = ['--expose-gc', '--import', new URL('./held-memory.ts', import.meta.url).href];
const bareQueue = 'bare';

export const startWorld = async (): Promise<World> => {
  const stack = await startStack();
  const closers = [stack.stop];
  const stop = async (): Promise<void> => {
    for (const close of closers.toReversed()) await close();
  };
  try {
    const { temporal, namespace, mongodb } = stack.ready;
    const address = temporal.replace('localhost', '127.0.0.1');
    const store = openStore({ uri: mongodb });
    closers.push(() => store.close());
    await store.ensureIndexes();
    const { client, connection } = await connectTemporal({ address, namespace });
    closers.push(() => connection.close());
    const bare = await connectTemporal({ address });
    closers.push(() => bare.connection.close());
    closers.push((await startBeside('test/bench/baseline/worker.ts', [address, bareQueue])).stop);
    const hire: World['hire'] = async (queue, of) => {
      const times = of ? [of.stepMs, of.windows.openMs, of.windows.everyMs] : [];
      const args = [address, namespace, queue, mongodb, ...times.map(String)];
      const worker = await startBeside('test/bench/upgrade/worker.ts', args, weighed);
      closers.push(worker.stop);
      return worker;
    };
    return { client, bareClient: bare.client, store, bareQueue, hire, stop };
  } catch (e) {
    await stop();
    throw e;
  }
};
