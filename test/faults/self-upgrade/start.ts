import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { environment, inherited } from '@perennial/devstack/env';
import { readReady } from '@perennial/devstack/ready';
import { onTestFinished } from 'vitest';

/** Releases up to 0.4.0 have a start script of their own. */
const startOf = (checkout: string): string[] => {
  const scripts = ['packages', 'deploy'].map((folder) => `${folder}/devstack/src/start.ts`);
  const script = scripts.find((path) => existsSync(join(checkout, path)));
  return script ? [script, '--dir'] : ['packages/cli/src/main.ts', 'up', '--data'];
};

/** As `npm start` in that checkout. */
export const startIn = async (
  cwd: string,
  dir: string,
  portBase: number,
  settings: Record<string, string>,
  flags = ['--no-stories'],
) => {
  const args = [...startOf(cwd), dir, '--port-base', `${portBase}`, ...flags];
  const child = execFile(process.execPath, args, {
    cwd,
    env: { ...inherited(environment, true), ...settings },
  });
  const ended = new Promise((resolve) => child.once('exit', resolve));
  const stop = async (): Promise<void> => {
    child.kill();
    await ended;
  };
  onTestFinished(stop, 60_000);
  let output = '';
  await new Promise<void>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr])
      stream?.on('data', (chunk) => {
        output += chunk;
        if (output.includes('Perennial is up')) resolve();
      });
    void ended.then(() => reject(new Error(`failed to start in ${cwd}:\n${output}`)));
  });
  const ready = readReady(dir);
  if (!ready) throw new Error(`${dir} has no ready.json`);
  return { ready, stop };
};
