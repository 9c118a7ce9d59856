import { expect, test } from 'vitest';
import { openCopySlots } from './copy-slots.ts';

const context = {
  slotType: 'activity',
  taskQueue: 'copy',
  workerIdentity: 'w',
  workerBuildId: '',
  isSticky: false,
} as const;
const used = { permit: {} };

test('while one rests another works in its place; afterwards nobody comes in before two have gone', async () => {
  const { supplier, aside } = openCopySlots(1);
  const { signal } = new AbortController();
  const cameIn: string[] = [];
  const comes = (who: string) => supplier.reserveSlot(context, signal).then(() => cameIn.push(who));
  await comes('profile');
  const lane = comes('lane');
  expect(supplier.tryReserveSlot(context)).toBeNull();
  expect(cameIn).toEqual(['profile']);
  await aside(() => lane);
  const next = comes('next');
  supplier.releaseSlot(used);
  expect(supplier.tryReserveSlot(context)).toBeNull();
  supplier.releaseSlot(used);
  await next;
  expect(cameIn).toEqual(['profile', 'lane', 'next']);
});

test('whoever is no longer wanted waits no more, and work that breaks off while it rests has its place back', async () => {
  const { supplier, aside } = openCopySlots(1);
  const stopping = new AbortController();
  await supplier.reserveSlot(context, stopping.signal);
  const waits = supplier.reserveSlot(context, stopping.signal);
  stopping.abort();
  await expect(waits).rejects.toBe(stopping.signal.reason);
  await expect(aside(() => Promise.reject(new Error('given up')))).rejects.toThrow('given up');
  expect(supplier.tryReserveSlot(context)).toBeNull();
  supplier.releaseSlot(used);
  expect(supplier.tryReserveSlot(context)).toEqual({});
});
