import { expect, onTestFinished, test, vi } from 'vitest';
import { poll, setPollPause } from './poll.ts';

const hour = 3_600_000;

test('repeats without a pause while work is waiting, and again when woken', async () => {
  const work = vi.fn(async (): Promise<boolean> => work.mock.calls.length < 3);
  const poller = poll({ work, intervalMs: hour, onError: vi.fn() });
  await expect.poll(() => work).toHaveBeenCalledTimes(3);
  poller.wake();
  await expect.poll(() => work).toHaveBeenCalledTimes(4);
  await poller.stop();
  expect(work).toHaveBeenCalledTimes(4);
});

test('a wake-up during an iteration is not lost', async () => {
  const work = vi.fn(async () => false);
  const poller = poll({ work, intervalMs: hour, onError: vi.fn() });
  poller.wake();
  await expect.poll(() => work).toHaveBeenCalledTimes(2);
  await poller.stop();
});

test('reports a failure and goes on', async () => {
  const failure = new Error('the store is unavailable');
  const work = vi.fn(async () => false).mockRejectedValueOnce(failure);
  const onError = vi.fn();
  const poller = poll({ work, intervalMs: 1, onError });
  await expect.poll(() => work.mock.calls.length).toBeGreaterThan(1);
  await poller.stop();
  expect(onError.mock.calls).toEqual([[failure]]);
});

test('stop signals the running iteration and waits for it', async () => {
  let ended = false;
  const work = async (stopping: AbortSignal): Promise<boolean> => {
    await new Promise((resolve) => stopping.addEventListener('abort', () => setImmediate(resolve)));
    ended = true;
    return false;
  };
  await poll({ work, intervalMs: hour, onError: vi.fn() }).stop();
  expect(ended).toBe(true);
});

test('POLL_PAUSE_MS lengthens a shorter pause, which waking still ends', async () => {
  setPollPause({ POLL_PAUSE_MS: hour });
  onTestFinished(() => setPollPause({ POLL_PAUSE_MS: 0 }));
  const work = vi.fn(async () => false);
  const poller = poll({ work, intervalMs: 1, onError: vi.fn() });
  await new Promise((resolve) => setTimeout(resolve, 50));
  expect(work).toHaveBeenCalledTimes(1);
  poller.wake();
  await expect.poll(() => work).toHaveBeenCalledTimes(2);
  await poller.stop();
});
