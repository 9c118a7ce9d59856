/** Freezes one process at a time. Each case takes a little over the minute after which the switch stops. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startStack, type TestStack } from '@perennial/testkit/stack/start';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startCollector } from './collector.ts';

let monitor: Awaited<ReturnType<typeof startCollector>>;
let stack: TestStack;

beforeAll(async () => {
  monitor = await startCollector();
  stack = await startStack({
    services: ['intake', 'notification', 'worker'],
    serviceEnv: { DEAD_MANS_SWITCH_URL: `${monitor.url}/ping` },
  });
});
afterAll(async () => {
  await stack?.stop();
  monitor.close();
});

const eventually = (read) => expect.poll(read, { timeout: 150_000, interval: 500 });
const refusals = (part: string): number =>
  readFileSync(join(stack.dir, 'log/notification.log'), 'utf8').split(`"down":["${part}"]`).length;

test.each([
  ['worker', 'worker'],
  ['temporal', 'worker'],
  ['intake', 'intake'],
  ['store', 'store'],
])('the calls stop while only %s is frozen, and resume afterwards', async (name, reported) => {
  await eventually(() => monitor.pings.length).toBeGreaterThan(0);
  const [pid, before] = [stack.pids()[name], refusals(reported)];
  process.kill(pid, 'SIGSTOP');
  let pings = 0;
  try {
    await eventually(() => refusals(reported)).toBeGreaterThan(before);
    pings = monitor.pings.length;
    await eventually(() => refusals(reported)).toBeGreaterThan(before + 1);
    expect(monitor.pings).toHaveLength(pings);
  } finally {
    process.kill(pid, 'SIGCONT');
  }
  await eventually(() => monitor.pings.length).toBeGreaterThan(pings);
});
