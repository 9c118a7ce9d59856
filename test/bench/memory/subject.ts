/** The memory of `perennial up` with the demo, at rest. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { rootOf } from '@perennial/devstack/here';
import { randomBase } from '@perennial/devstack/ports';
import { readReady } from '@perennial/devstack/ready';
import { resultOf } from '@perennial/testkit/bench/statistics';
import type { Measured, Say } from '../part.ts';
import { familyOf, memoryMb } from '../usage.ts';

const settleMs = 60_000;
const sampleEveryMs = 5_000;

export const memory = async (reps: number, say: Say): Promise<Measured> => {
  const dir = await mkdtemp(join(tmpdir(), 'perennial-memory-'));
  const cli = (...args: string[]) =>
    promisify(execFile)(process.execPath, [
      join(rootOf(), 'packages/cli/bin/perennial.mjs'),
      ...args,
      '--data',
      dir,
    ]);
  try {
    await cli('up', '--detach', '--port-base', `${await randomBase()}`);
    const pids = readReady(dir)?.pids;
    if (!pids?.supervisor) throw new Error('the stack did not start');
    await wait(settleMs);
    const totals = { proportional: [] as number[], resident: [] as number[] };
    for (let rep = 0; rep < reps; rep += 1) {
      await wait(sampleEveryMs);
      const all = familyOf(pids.supervisor).map(memoryMb);
      for (const kind of ['proportional', 'resident'] as const)
        totals[kind].push(all.reduce((sum, one) => sum + one[kind], 0));
    }
    say(
      Object.entries(pids)
        .map(([name, pid]) => `${name} ${memoryMb(pid).proportional.toFixed(0)} MB`)
        .join(', '),
    );
    return {
      results: [
        resultOf('idle_stack', totals.proportional, 'MB', { op: '<=', target: 1_200 }),
        resultOf('idle_stack_with_shared_pages_repeated', totals.resident, 'MB'),
      ],
      failed: [],
    };
  } finally {
    await cli('down');
    await rm(dir, { recursive: true, force: true });
  }
};
