import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

let gc: NodeJS.GCFunction | undefined;

/** V8's `gc()`, whether or not the process was started with `--expose-gc`. */
export const collectGarbage = (options: NodeJS.GCOptions): void => {
  if (!gc) setFlagsFromString('--expose-gc');
  gc ??= runInNewContext('gc');
  gc?.(options);
};

const checkEveryMs = 15_000;
/** A fifth of a core. */
const quietCpuMs = checkEveryMs / 5;
let timer: NodeJS.Timeout | undefined;

/**
 * Returns the memory that loading the modules has left behind, up to 50 MB. V8 waits for a process that allocates almost
 * nothing, which one that polls never is. This blocks for a moment, so it waits until the process is quiet.
 */
export const releaseStartUpMemory = (): void => {
  // Services that share a process need one collection, after the last has started.
  clearInterval(timer);
  let before = process.cpuUsage();
  timer = setInterval(() => {
    const { user, system } = process.cpuUsage(before);
    before = process.cpuUsage();
    if ((user + system) / 1_000 > quietCpuMs) return;
    clearInterval(timer);
    collectGarbage({ type: 'major', flavor: 'last-resort' });
  }, checkEveryMs).unref();
};
