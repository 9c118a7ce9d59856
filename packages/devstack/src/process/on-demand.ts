import { setTimeout as sleep } from 'node:timers/promises';
import type { Family } from './family.ts';
import type { ChildSpec, Supervised } from './supervised.ts';

type Demand = {
  isNeeded: () => Promise<boolean>;
  log: (line: string) => void;
  pollMs?: number;
  /** How long the child keeps running after it was last needed. */
  lingerMs?: number;
};

/** Runs a child while it is needed, or while that is unknown. Await the returned function before stopping the family. */
export const runOnDemand = (
  family: Family,
  spec: ChildSpec,
  { isNeeded, log, pollMs = 1_000, lingerMs = 300_000 }: Demand,
): (() => Promise<void>) => {
  let isStopping = false;
  let child: Supervised | undefined;
  let neededAt = 0;
  const poll = async (): Promise<void> => {
    const needed = await isNeeded().catch((error: unknown) => {
      if (!child) log(`failed to check whether ${spec.name} is needed, so it is started: ${error}`);
      return true;
    });
    if (isStopping) return;
    if (needed) {
      neededAt = performance.now();
      child ??= family.add(spec);
    } else if (child && performance.now() - neededAt > lingerMs) {
      const idle = child;
      child = undefined;
      await family.remove(idle);
    }
  };
  let polling: Promise<void> = Promise.resolve();
  const loop = async (): Promise<void> => {
    while (!isStopping) {
      polling = poll().catch((error: unknown) => log(`failed to start or stop ${spec.name}: ${error}`));
      await polling;
      await sleep(pollMs, undefined, { ref: false });
    }
  };
  void loop();
  return () => {
    isStopping = true;
    return polling;
  };
};
