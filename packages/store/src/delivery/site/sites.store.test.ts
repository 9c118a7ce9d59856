import { type RegisterName, registers } from '@perennial/domain/customers/register/schema';
import { openWindows } from '@perennial/domain/delivery/freeze/windows';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { siteInventories } from './inventory.ts';
import { siteSchedule } from './schedule.ts';

const tenant = freshName('tenant');
const staff: Scope = { tenant, actor: systemActor, requestId: 'test' };
const at = (local: string) => Date.parse(`${local}+08:00`);
let store: Store;
const put = <N extends RegisterName>(name: N, ...rows: object[]) =>
  store.registers.put(staff, name, rows.map((row) => registers[name].parse(row)) as never, 'test');
const day = (id: string, date: string, of: object = {}) => ({
  id,
  name: { zh: '封网', en: id },
  when: { kind: 'span', from: date, to: date },
  ...of,
});

beforeAll(async () => {
  store = openStore({ uri: freshDatabase() });
  await store.ensureIndexes();
  await put('customers', { id: 'acme', name: 'Acme' }, { id: 'bohai', name: 'Bohai' });
  const weekly = [{ days: ['mon', 'tue', 'wed', 'thu'], from: '20:00', to: '22:00' }];
  const site = {
    customer: 'acme',
    maintenance: { weekly },
    installed: [{ product: 'erp', version: '1.2.0' }],
  };
  await put('sites', { id: 'sh', name: 'SH', ...site }, { id: 'sz', name: 'SZ', ...site });
  await put(
    'freezes',
    day('all', '2026-01-05'),
    day('acme', '2026-01-06', { customer: 'acme' }),
    day('sz-only', '2026-01-07', { site: 'sz' }),
    day('bohai', '2026-01-08', { customer: 'bohai' }),
  );
});
afterAll(() => store.close());

const opensOn = async (scope: Scope, site: string): Promise<string[]> => {
  const schedule = await siteSchedule(store, scope, site);
  if (!schedule) return ['no site'];
  const windows = openWindows(schedule, at('2026-01-05T00:00:00'), at('2026-01-09T00:00:00'));
  return windows.map(({ from }) => new Date(from).toISOString().slice(8, 10));
};

test('a site is closed by the freezes of all, of its customer and its own, whoever looks', async () => {
  for (const scope of [staff, { ...staff, customer: 'acme' }]) {
    expect(await opensOn(scope, 'sh')).toEqual(['07', '08']);
    expect(await opensOn(scope, 'sz')).toEqual(['08']);
  }
  expect(await opensOn({ ...staff, customer: 'bohai' }, 'sh')).toEqual(['no site']);
});

test('a freeze by a calendar nobody has imported is refused at its place', async () => {
  const when = { kind: 'month-end', calendar: 'cn-bank', before: 1 };
  await expect(put('freezes', day('x', '2026-01-05', { when }))).rejects.toMatchObject({
    details: { errors: [{ path: '/rows/0/when/calendar', code: 'unknown' }] },
  });
});

test('a freeze that is removed holds no more, and the trail keeps it', async () => {
  await put('freezes', day('gone', '2026-01-08'));
  expect(await opensOn(staff, 'sh')).toEqual(['07']);
  expect(await store.registers.remove(staff, 'freezes', 'gone', 'inspection moved')).toMatchObject({
    id: 'gone',
  });
  expect(await store.registers.remove(staff, 'freezes', 'gone', 'again')).toBeUndefined();
  expect(await opensOn(staff, 'sh')).toEqual(['07', '08']);
  const trail = await store.audit.stream(staff, 'freezes/gone', { limit: 9 });
  expect(trail.items.map(({ action }) => action)).toEqual(['register.created', 'register.removed']);
});

test('an inventory has interfaces of the site, and courses whose record is valid', async () => {
  await put('interfaces', { id: 'mes', site: 'sh', kind: 'MES', name: 'MES', owner: 'IT', version: '2.1' });
  await put('people', { id: 'wang', name: 'Wang', customer: 'acme' }, { id: 'li', name: 'Li' });
  const now = at('2026-01-05T09:00:00');
  const course = (person: string, name: string, expiresAt: number) =>
    store.identity.training.add(staff, { person, course: name, version: '1', date: now - 1, expiresAt });
  await course('wang', 'lots', now + 1);
  await course('wang', 'old', now);
  await course('li', 'of-the-vendor', now + 1);
  const inventoryOf = await siteInventories(store, staff, now);
  const [sh, sz] = await Promise.all(['sh', 'sz'].map((id) => store.registers.get(staff, 'sites', id)));
  expect(sh && inventoryOf(sh)).toEqual({
    site: 'sh',
    installed: [{ product: 'erp', version: '1.2.0' }],
    platforms: [],
    interfaces: [{ id: 'mes', kind: 'MES', version: '2.1' }],
    customizations: [],
    courses: ['lots'],
  });
  expect(sz && inventoryOf(sz)).toMatchObject({ site: 'sz', interfaces: [], courses: ['lots'] });
});
