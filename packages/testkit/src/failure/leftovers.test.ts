import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { markChildren } from '../env.ts';
import { endLeftovers } from './leftovers.ts';

const mark = markChildren();

test.runIf(process.platform === 'linux')(
  'an orphan, and a child with another environment, are ended',
  async () => {
    const orphan = Number(execFileSync('sh', ['-c', 'sleep 601 >/dev/null 2>&1 & echo $!']));
    // An orphan is recognised by its environment, which cannot be read during `exec`.
    await expect.poll(() => readFileSync(`/proc/${orphan}/cmdline`, 'utf8')).toMatch(/^sleep/);
    const child = spawn('/bin/sleep', ['602'], { env: {} });
    const exit = once(child, 'exit');
    const ended = await endLeftovers(mark, 0);
    expect(new Set(ended.map(({ pid }) => pid))).toEqual(new Set([orphan, child.pid]));
    expect(ended).toContainEqual({ pid: orphan, command: 'sleep 601' });
    expect(await exit).toEqual([null, 'SIGKILL']);
    expect(await endLeftovers(mark, 30_000)).toEqual([]);
  },
);

test('a process that is about to end is no leftover', async () => {
  spawn('sleep', ['0.3']);
  expect(await endLeftovers(mark, 30_000)).toEqual([]);
});
