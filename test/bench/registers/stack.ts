import { createDemoKeys } from '@perennial/devstack/demo/keys';
import { seedRegisters } from '@perennial/devstack/demo/seed';
import { openStore } from '@perennial/features/open-store';
import { startStack } from '@perennial/testkit/stack/start';

/** A new stack, so that each size meets the same store and has its own memory peak. */
export const startIntake = () =>
  startStack({
    services: ['intake'],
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
