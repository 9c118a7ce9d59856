import { expect, test, vi } from 'vitest';
import { readingOnce } from './reading-once.ts';

const storeWith = (get) => ({ registers: { get }, contracts: {}, channels: {}, identity: { vendors: {} } });

test('reads a row once for each job, and separately for each tenant and customer', async () => {
  const get = vi.fn(async (scope, _register, id) => `${scope.tenant}/${scope.customer}/${id}`);
  const store = storeWith(get);
  const read = ({ registers }, scope) => registers.get({ tenant: 'north', ...scope }, 'sites', 'a');
  const job = readingOnce(store);
  expect([
    await read(job, { requestId: '1' }),
    await read(job, { requestId: '2' }),
    await read(job, { tenant: 'south' }),
    await read(job, { customer: 'acme' }),
  ]).toEqual(['north/undefined/a', 'north/undefined/a', 'south/undefined/a', 'north/acme/a']);
  expect(get).toHaveBeenCalledTimes(3);
  await read(readingOnce(store), {});
  expect(get).toHaveBeenCalledTimes(4);
});

test('repeats a read that failed', async () => {
  const { registers } = readingOnce(
    storeWith(vi.fn(async () => 'row').mockRejectedValueOnce(new Error('down'))),
  );
  await expect(registers.get('a')).rejects.toThrow('down');
  expect(await registers.get('a')).toBe('row');
});
