/** A process of a bench's own beside the stack, ended by closing its input. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { rootOf } from '@perennial/devstack/here';

export type Beside = {
  pid: number;
  /** Its answer to one line; a script that answers says so in its head. */
  ask: (line: string) => Promise<string>;
  stop: () => Promise<void>;
};

/** `script`: from the root; `flags`: of Node. Resolves once it has said `ready`. */
export const startBeside = async (
  script: string,
  args: readonly string[],
  flags: readonly string[] = [],
): Promise<Beside> => {
  const child = spawn(process.execPath, [...flags, join(rootOf(), script), ...args], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  await new Promise<void>((resolve, reject) => {
    child.stdout.on('data', (text: Buffer) => text.includes('ready') && resolve());
    child.once('error', reject);
    child.once('exit', (code) => reject(new Error(`${script} ended with ${code}`)));
  });
  return {
    pid: child.pid ?? 0,
    ask: async (line) => {
      const answer = once(child.stdout, 'data', { signal: AbortSignal.timeout(60_000) });
      child.stdin.write(`${line}\n`);
      return `${(await answer)[0]}`.trim();
    },
    stop: async () => {
      if (child.exitCode !== null || child.signalCode !== null) return;
      const exit = once(child, 'exit');
      child.stdin.end();
      await exit;
    },
  };
};
