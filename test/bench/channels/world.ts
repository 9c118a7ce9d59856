/** A stack with the demo's registers, for all figures of the channels. */
import { createDemoKeys } from '@perennial/devstack/demo/keys';
import { demoTenant, seedRegisters } from '@perennial/devstack/demo/seed';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';

export type World = {
  stack: TestStack;
  store: Store;
  /** Of the demo's vendor. */
  scope: Scope;
  /** Base address of intake. */
  intake: string;
  /** API key of an agent. */
  key: string;
};

/** Channels may connect to 127.0.0.1. */
export const inWorld = async <T>(work: (world: World) => Promise<T>): Promise<T> => {
  const stack = await startStack({
    services: ['intake', 'notification', 'worker'],
    serviceEnv: { LOG_LEVEL: 'error', PERENNIAL_WEBHOOK_ALLOW: '127.0.0.1' },
    seed: async ({ mongodb, intake }) => {
      const store = openStore({ uri: mongodb });
      const sites = await seedRegisters(store, intake, Date.now());
      const keys = await createDemoKeys(store, Date.now());
      await store.close();
      return { sites, keys };
    },
  });
  const { mongodb, intake, keys } = stack.ready;
  const store = openStore({ uri: mongodb, masterKey: stack.masterKey });
  try {
    const scope = { tenant: demoTenant, actor: systemActor, requestId: 'bench' };
    return await work({ stack, store, scope, intake, key: keys?.agent ?? '' });
  } finally {
    await store.close();
    await stack.stop();
  }
};
