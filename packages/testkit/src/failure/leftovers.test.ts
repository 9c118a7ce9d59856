import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, test } from 'vitest';
import { markChildren } from '../env.ts';
import { endLeftovers } from './leftovers.ts';

const mark = markChildren();

test.runIf(process.platform === 'linux')(
  'an orphan, and a child with another environment, are ended',
  async () => {
    execFileSync('sh', ['-c', 'sleep 601 &'], { stdio: 'ignore' });
    const child = spawn('/bin/sleep', ['602'], { env: {} });
    const exit = once(child, 'exit');
    // The shell's child may not have become `sleep` yet.
    const commands = (await endLeftovers(mark, 0)).map(({ command }) => command);
    expect(commands.toSorted()).toEqual(['/bin/sleep 602', expect.stringContaining('sleep 601')]);
    expect(await exit).toEqual([null, 'SIGKILL']);
    expect(await endLeftovers(mark, 30_000)).toEqual([]);
  },
);

test('a process that is about to end is no leftover', async () => {
  spawn('sleep', ['0.3']);
  expect(await endLeftovers(mark, 30_000)).toEqual([]);
});
