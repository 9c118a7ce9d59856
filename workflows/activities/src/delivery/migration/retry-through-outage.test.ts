import { DomainError } from '@perennial/domain/errors';
import { coded } from '@perennial/messages/message';
import { expect, onTestFinished, test, vi } from 'vitest';
import { retryThroughOutage } from './retry-through-outage.ts';

const { signal } = new AbortController();
const away = () => Object.assign(new Error('no server'), { code: 'ECONNREFUSED' });
const soon = { patienceMs: 60_000, pauseMs: 1 };

test('the work is done again while a database or the store is away', async () => {
  const work = vi
    .fn<() => Promise<string>>()
    .mockRejectedValueOnce(away())
    .mockRejectedValueOnce(
      new DomainError('store.unavailable', coded({ message: 'the store does not answer' })),
    )
    .mockResolvedValue('done');
  expect(await retryThroughOutage(signal, work, soon)).toBe('done');
  expect(work).toHaveBeenCalledTimes(3);
});

test('what is no outage is told at once', async () => {
  const work = vi.fn<() => Promise<void>>().mockRejectedValue(new Error('a rule says stop'));
  await expect(retryThroughOutage(signal, work, soon)).rejects.toThrow('a rule says stop');
  expect(work).toHaveBeenCalledTimes(1);
});

test('patience ends, and begins anew whenever everything was reached', async () => {
  vi.useFakeTimers({ toFake: ['Date'], now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const fails = (reached: boolean) => async (say: () => void) => {
    if (reached) say();
    vi.setSystemTime(Date.now() + 40_000);
    throw away();
  };
  const attempts = (...reached: boolean[]) => {
    const left = reached.map(fails);
    return retryThroughOutage(signal, (say) => left.shift()?.(say) ?? Promise.resolve('done'), soon);
  };
  expect(await attempts(false, true, true)).toBe('done');
  await expect(attempts(false, false, false)).rejects.toThrow('no server');
});

test('nobody waits for work that is no longer wanted', async () => {
  const stopping = new AbortController();
  const work = async (): Promise<void> => {
    stopping.abort(new Error('cancelled'));
    throw away();
  };
  await expect(retryThroughOutage(stopping.signal, work, soon)).rejects.toThrow('no server');
});
