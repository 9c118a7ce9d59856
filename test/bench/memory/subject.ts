/** The memory of `perennial up` at rest, summed over all its processes. */

import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { environment } from '@perennial/devstack/env';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { readReady } from '@perennial/devstack/ready';
import { resultOf } from '@perennial/testkit/bench/statistics';
import { type Measured, type Part, runParts, type Say } from '../part.ts';
import { familyOf, proportionalMb } from '../usage.ts';

const settleMs = 60_000;
const sampleEveryMs = 5_000;

const node = (args: string[], env = environment) => promisify(execFile)(process.execPath, args, { env });

const measure =
  (name: string, flag: string, target = 1_200, program = 'packages/cli/bin/perennial.mjs'): Part<undefined> =>
  async (_, reps, say) => {
    const dir = await mkdtemp(join(tmpdir(), 'perennial-memory-'));
    // The package then finds the checkout's MongoDB and Temporal, and downloads nothing.
    await mkdir(join(dir, 'perennial'));
    await symlink(join(rootOf(), '.devstack'), join(dir, 'perennial/.devstack'));
    const env = { ...environment, XDG_CACHE_HOME: dir };
    const cli = (...args: string[]) => node([join(rootOf(), program), ...args, '--data', dir], env);
    try {
      await cli('up', flag, '--no-runs', '--detach', '--port-base', `${await randomBase()}`);
      const pids = readReady(dir)?.pids;
      if (!pids?.supervisor) throw new Error('the stack did not start');
      await wait(settleMs);
      const totals: number[] = [];
      for (let rep = 0; rep < reps; rep += 1) {
        await wait(sampleEveryMs);
        totals.push(familyOf(pids.supervisor).reduce((sum, pid) => sum + proportionalMb(pid), 0));
      }
      const each = [...Map.groupBy(Object.entries(pids), ([, pid]) => pid)].map(
        ([pid, programs]) =>
          `${programs.map(([name]) => name).join(' + ')} ${proportionalMb(pid).toFixed(0)}`,
      );
      say(`${name}, in MB: ${each.join(', ')}`);
      return [resultOf(name, totals, 'MB', { op: '<=', target })];
    } finally {
      await cli('down');
      await rm(dir, { recursive: true, force: true });
    }
  };

const packaged: Part<undefined> = async (...args) => {
  await node([join(rootOf(), 'packages/operator/src/pack/main.ts')]);
  return measure('idle_package', '--no-demo', 800, 'dist/packages/cli/src/main.js')(...args);
};

export const memory = (reps: number, say: Say): Promise<Measured> =>
  runParts(
    { demo: measure('idle_with_demo', '--demo'), empty: measure('idle', '--no-demo'), packaged },
    undefined,
    reps,
    say,
  );
