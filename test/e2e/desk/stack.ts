/** The one stack that the journeys of this folder share. `journeys/desk.test.ts` starts and stops it. */
import { seedDemo } from '@perennial/devstack/demo/seed';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';

let starting: Promise<TestStack> | undefined;

export const sharedStack = (): Promise<TestStack> => {
  starting ??= startStack({
    services: true,
    disposable: true,
    // For the journeys' local providers.
    serviceEnv: { PERENNIAL_WEBHOOK_ALLOW: '127.0.0.1' },
    seed: (addresses, dir) => seedDemo({ ...addresses, dir }),
  });
  return starting;
};
