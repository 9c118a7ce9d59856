/** A demo that ships, run to its end, with everything still up to be looked at. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';
import { type Ready, readReady } from '@perennial/devstack/ready';

export type RunningDemo = {
  /** All it has said. */
  said: string;
  ready: Ready;
  stop: () => Promise<void>;
};

/** `dir`: the folder of its stack below `.devstack`. */
export const runDemo = async (main: string, dir: string, ...options: string[]): Promise<RunningDemo> => {
  const child = spawn(process.execPath, [main, ...options, '--keep'], {
    cwd: rootOf(),
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()));
  const stop = async (): Promise<void> => {
    child.kill('SIGTERM');
    await ended;
  };
  let said = '';
  const up = new Promise<void>((resolve) => {
    child.stdout.on('data', (chunk: Buffer) => {
      said += chunk.toString();
      if (said.includes('the demo keeps running')) resolve();
    });
  });
  await Promise.race([up, ended.then(() => Promise.reject(new Error(`the demo ended early:\n${said}`)))]);
  const ready = readReady(join(rootOf(), '.devstack', dir));
  if (ready) return { said, ready, stop };
  await stop();
  throw new Error(`the demo's stack is not there:\n${said}`);
};
