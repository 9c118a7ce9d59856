import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { newFamily } from './family.ts';
import { identify } from './identity.ts';
import { runOnDemand } from './on-demand.ts';

test('a child runs while it is needed or that is unknown, and is restarted after a kill', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'on-demand-'));
  const family = newFamily(dir, false);
  const isNeeded = vi.fn(async () => false);
  const log = vi.fn();
  const spec = {
    name: 'copy',
    command: '/bin/sleep',
    args: ['600'],
    env: {},
    cwd: dir,
    log: join(dir, 'log'),
    graceMs: 1_000,
    readyWithinMs: 1_000,
    ready: async () => true,
  };
  const stop = runOnDemand(family, spec, { isNeeded, log, pollMs: 5, lingerMs: 20 });
  onTestFinished(async () => {
    await stop();
    await family.stop();
    rmSync(dir, { recursive: true });
  });
  const pid = () => family.pids().copy;
  await vi.waitUntil(() => isNeeded.mock.calls.length > 2, 60_000);
  expect(pid()).toBeUndefined();

  isNeeded.mockResolvedValue(true);
  const first = await vi.waitUntil(pid, 60_000);
  process.kill(first, 'SIGKILL');
  const second = await vi.waitUntil(() => pid() !== first && pid(), 60_000);

  isNeeded.mockResolvedValue(false);
  await vi.waitUntil(() => pid() === undefined, 60_000);
  expect(identify(second)).toBeUndefined();

  isNeeded.mockRejectedValue(new Error('Temporal is unavailable'));
  await vi.waitUntil(pid, 60_000);
  expect(log).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('Temporal is unavailable'));
});
