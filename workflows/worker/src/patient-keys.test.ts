import { DomainError } from '@perennial/domain/errors';
import { coded } from '@perennial/messages/message';
import type { TenantKey } from '@perennial/temporal/codec/keys';
import { expect, test, vi } from 'vitest';
import { loadKeys, patientRing } from './patient-keys.ts';

const away = () => Object.assign(new Error('no server'), { name: 'MongoServerSelectionError' });
const refused = () => new DomainError('store.unavailable', coded({ message: 'the store does not answer' }));
const key: TenantKey = { id: 'north.1', tenant: 'north', bytes: new Uint8Array(32) };

test('the worker waits until the store answers, and says so', async () => {
  const preload = vi
    .fn<() => Promise<void>>()
    .mockRejectedValueOnce(away())
    .mockRejectedValueOnce(away())
    .mockResolvedValue();
  const warn = vi.fn();
  await loadKeys({ preload }, { warn }, 1);
  expect([preload.mock.calls.length, warn.mock.calls.length]).toEqual([3, 2]);
});

test('what is no outage ends it', async () => {
  const preload = vi.fn<() => Promise<void>>().mockRejectedValue(new Error('no master key'));
  await expect(loadKeys({ preload }, { warn: vi.fn() }, 1)).rejects.toThrow('no master key');
  expect(preload).toHaveBeenCalledTimes(1);
});

test('a key that cannot be asked for is waited for; one at hand comes at once, without a promise', async () => {
  const find = vi.fn().mockRejectedValueOnce(refused()).mockRejectedValueOnce(away()).mockResolvedValue(key);
  const ring = patientRing({ active: () => key, find }, 1);
  expect(ring.active('north')).toBe(key);
  expect(await ring.find('north.1')).toBe(key);
  expect(find).toHaveBeenCalledTimes(3);
});

test('a key that is missing, or refused for another reason, is not waited for', async () => {
  const ring = patientRing({
    active: () => Promise.reject(new Error('no master key')),
    find: () => Promise.resolve(undefined),
  });
  expect(await ring.find('north.1')).toBeUndefined();
  await expect(ring.active('north')).rejects.toThrow('no master key');
});
