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

/** A loop whose interval is 1 ms, so that only working wake-ups keep it from running. */
const wokenLoop = (work, options = {}) => {
  const stream = { isLive: true, wake: undefined };
  const wakeUps = ({ wake }) => {
    stream.wake = wake;
    return { isLive: () => stream.isLive, stop: async () => {} };
  };
  onTestFinished(poll({ work, intervalMs: 1, wakeUps, onError: vi.fn(), ...options }).stop);
  return stream;
};
const aWhile = () => new Promise((resolve) => setTimeout(resolve, 50));

test('sleeps while wake-ups work, and polls while they do not', async () => {
  const work = vi.fn(async () => false);
  const stream = wokenLoop(work);
  await aWhile();
  expect(work).toHaveBeenCalledTimes(1);
  stream.isLive = false;
  stream.wake(0);
  await expect.poll(() => work.mock.calls.length).toBeGreaterThan(3);
});

test('runs when a row is due, whether the iteration or a wake-up names the time', async () => {
  const work = vi.fn(async () => false).mockResolvedValueOnce(5);
  const stream = wokenLoop(work);
  await expect.poll(() => work).toHaveBeenCalledTimes(2);
  stream.wake(hour);
  await aWhile();
  expect(work).toHaveBeenCalledTimes(2);
  stream.wake(5);
  stream.wake(hour);
  await expect.poll(() => work).toHaveBeenCalledTimes(3);
});

test('batchMs delays a wake-up, but not the time that an iteration has named', async () => {
  const work = vi.fn(async () => false).mockResolvedValueOnce(5);
  const stream = wokenLoop(work, { batchMs: hour });
  await expect.poll(() => work).toHaveBeenCalledTimes(2);
  stream.wake(0);
  await aWhile();
  expect(work).toHaveBeenCalledTimes(2);
});

test('repeats a failed iteration without a wake-up', async () => {
  const work = vi.fn(async () => false).mockRejectedValueOnce(new Error('the store is unavailable'));
  wokenLoop(work);
  await expect.poll(() => work).toHaveBeenCalledTimes(2);
});
