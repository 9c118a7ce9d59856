import { setTimeout as wait } from 'node:timers/promises';

/** Patient, because the machine may be busy. It asks less often as the wait grows, which leaves the CPU to the work. */
export const waitFor = async (what: string, holds: () => boolean | Promise<boolean>): Promise<void> => {
  const end = Date.now() + 150_000;
  for (let pauseMs = 50; Date.now() < end; pauseMs = Math.min(400, pauseMs * 1.2)) {
    if (await holds()) return;
    await wait(pauseMs);
  }
  throw new Error(`waited 150 s in vain for: ${what}`);
};
