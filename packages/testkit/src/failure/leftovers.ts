/** Finds the processes that this one has started, also those whose parent has ended. Needs Linux's `/proc`. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';

export type Leftover = { pid: number; command: string };

const hasCode = (error: unknown, code: string): boolean =>
  error instanceof Error && 'code' in error && error.code === code;

/** Empty for a process that has ended, or belongs to another user. */
const read = (pid: string, file: string): string => {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch (error) {
    if (['ENOENT', 'ESRCH', 'EACCES'].some((code) => hasCode(error, code))) return '';
    throw error;
  }
};

const isOurs = (pid: string, mark: string): boolean =>
  read(pid, 'status').includes(`\nPPid:\t${process.pid}\n`) ||
  read(pid, 'environ').split('\0').includes(mark);

/** An empty command line does not tell: a zombie has none, but neither has a process in the middle of `exec`. */
const isAlive = (pid: string): boolean => /^State:\t[^ZX]/m.test(read(pid, 'status'));

const running = (mark: string): Leftover[] =>
  (existsSync('/proc/self') ? readdirSync('/proc') : [])
    .filter((name) => /^\d+$/.test(name) && Number(name) !== process.pid && isOurs(name, mark))
    .filter(isAlive)
    .map((pid) => ({ pid: Number(pid), command: read(pid, 'cmdline').replaceAll('\0', ' ').trim() }));

/**
 * Gives them `graceMs` to end, and then kills and returns the rest.
 * `mark`: an entry of this process's environment, as `NAME=value`, that no other process has.
 */
export const endLeftovers = async (mark: string, graceMs: number): Promise<Leftover[]> => {
  const deadline = Date.now() + graceMs;
  let left = running(mark);
  while (left.length > 0 && Date.now() < deadline) {
    await wait(100);
    left = running(mark);
  }
  for (const { pid } of left)
    try {
      process.kill(pid, 'SIGKILL');
    } catch (error) {
      if (!hasCode(error, 'ESRCH')) throw error;
    }
  return left;
};
