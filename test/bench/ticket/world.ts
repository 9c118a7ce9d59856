/** The stack under test and, beside it on the same server, the bare worker in a process of its own. */
import { createDemoKeys } from '@perennial/devstack/demo/keys';
import { seedRegisters } from '@perennial/devstack/demo/seed';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { connectTemporal } from '@perennial/temporal/connect';
import { openAside } from '@perennial/testkit/stack/aside';
import { startStack } from '@perennial/testkit/stack/start';
import type { Client } from '@temporalio/client';
import { startBeside } from '../beside.ts';

export type World = {
  /** Encrypts as the services do. */
  client: Client;
  /** For the baseline, which encrypts nothing. */
  bareClient: Client;
  store: Store;
  /** Base address of intake. */
  intake: string;
  /** API key of an agent of the demo's vendor. */
  key: string;
  bareQueue: string;
  mongodb: string;
  /** Of every process that takes part, by name. */
  pids: Record<string, number>;
  stop: () => Promise<void>;
};

const bareQueue = 'bare';

export const startWorld = async (): Promise<World> => {
  const stack = await startStack({
    services: ['intake', 'worker'],
    mail: false,
    serviceEnv: { LOG_LEVEL: 'error' },
    seed: async ({ mongodb, intake }) => {
      const store = openStore({ uri: mongodb });
      const sites = await seedRegisters(store, intake, Date.now());
      const keys = await createDemoKeys(store, Date.now());
      await store.close();
      return { sites, keys };
    },
  });
  const closers = [stack.stop];
  const stop = async (): Promise<void> => {
    for (const close of closers.toReversed()) await close();
  };
  try {
    const { ready } = stack;
    if (!ready.keys) throw new Error('the stack has no keys');
    const address = ready.temporal.replace('localhost', '127.0.0.1');
    const { store, temporal, close } = await openAside(stack);
    closers.push(close);
    const { client } = temporal;
    const bare = await connectTemporal({ address });
    closers.push(() => bare.connection.close());
    const bareWorker = await startBeside('test/bench/baseline/worker.ts', [address, bareQueue]);
    closers.push(bareWorker.stop);
    return {
      client,
      bareClient: bare.client,
      store,
      intake: ready.intake,
      key: ready.keys.agent,
      bareQueue,
      mongodb: ready.mongodb,
      pids: { ...stack.pids(), bareWorker: bareWorker.pid },
      stop,
    };
  } catch (e) {
    await stop();
    throw e;
  }
};
