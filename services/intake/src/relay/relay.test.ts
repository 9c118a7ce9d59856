import { createLogger } from '@perennial/service-kit/logger';
import type { StartRow } from '@perennial/store/platform/start/port';
import type { StartOutbox } from '@perennial/store/platform/start/repository';
import { expect, test } from 'vitest';
import { type RelayDeps, relayOnce, runRelay } from './relay.ts';

class Away extends Error {}

type Held = StartRow & { dueAt: number; parked?: string };

/** Rows in memory, leased as the store does. */
const outbox = (ids: string[]) => {
  const rows = new Map<string, Held>(
    ids.map((id) => [
      id,
      { id, workflowId: id, tenant: 'north', input: {}, attempts: 0, createdAt: 0, dueAt: 0 },
    ]),
  );
  const local = {};
  const starts: StartOutbox = {
    attach: async (relay) => void Object.assign(local, relay),
    lease: async (now, _leaseMs, limit) => {
      const due = [...rows.values()].filter((r) => r.parked === undefined && r.dueAt <= now).slice(0, limit);
      for (const row of due) row.dueAt = now + 8_000;
      return due.map(({ dueAt: _, parked: __, ...row }) => ({ kind: 'start', ...row }));
    },
    done: async (id) => void rows.delete(id),
    failed: async (id, error, retryAt, park) => {
      const row = rows.get(id);
      if (!row) throw new Error(`no row ${id}`);
      Object.assign(row, { attempts: row.attempts + 1, dueAt: retryAt }, park ? { parked: error } : {});
    },
    pending: async (id) => rows.has(id),
    waitingSince: async () => false,
    oldestAgeMs: async () => 0,
    parked: async () => [],
  };
  return { rows, starts, local };
};

const world = (ids: string[], start: RelayDeps['start']) => {
  const { rows, starts, local } = outbox(ids);
  const clock = { now: 0 };
  const listeners = [];
  const queues = {
    wakeUps: () => (listener) => {
      listeners.push(listener);
      return { isLive: () => true, stop: async () => {} };
    },
    dueInMs: async () => Math.max(0, Math.min(...[...rows.values()].map(({ dueAt }) => dueAt)) - clock.now),
  };
  const deps = {
    store: { starts, queues, jobs: { lease: (...args) => starts.lease(...args) } },
    start,
    isTransient: (e) => e instanceof Away,
    now: () => clock.now,
    logger: createLogger('relay', 'silent'),
  };
  return { rows, clock, deps, listeners, local };
};

/** Turns for a virtual hour. */
const anHour = async ({ clock, deps }: ReturnType<typeof world>) => {
  for (const until = clock.now + 3_600_000; clock.now < until; clock.now += 1_000) await relayOnce(deps);
};

test('a started row is gone, and the next turn finds nothing', async () => {
  const started: string[] = [];
  const w = world(['a', 'b'], async ({ id }) => void started.push(id));
  expect(await relayOnce(w.deps)).toBe(2);
  expect(started.sort()).toEqual(['a', 'b']);
  expect(await relayOnce(w.deps)).toBe(0);
});

test('a poison row is parked after ten tries while the others move', async () => {
  let tries = 0;
  const w = world(['good', 'poison'], async ({ id }) => {
    if (id !== 'poison') return;
    tries += 1;
    throw new Error('invalid argument');
  });
  await anHour(w);
  expect(tries).toBe(10);
  expect([...w.rows.values()]).toMatchObject([{ id: 'poison', parked: 'invalid argument' }]);
});

test('while the server is away nothing is ever parked, and each starts once when it is back', async () => {
  let away = true;
  const started: string[] = [];
  const w = world(['a', 'b', 'c'], async ({ id }) => {
    if (away) throw new Away('unavailable');
    started.push(id);
  });
  await anHour(w);
  expect([...w.rows.values()].every((r) => r.parked === undefined)).toBe(true);
  away = false;
  await anHour(w);
  expect(started.sort()).toEqual(['a', 'b', 'c']);
  expect(w.rows.size).toBe(0);
});

test('an outage before does not count against a row that then fails for itself', async () => {
  let away = true;
  let tries = 0;
  const w = world(['poison'], async () => {
    if (away) throw new Away('unavailable');
    tries += 1;
    throw new Error('invalid argument');
  });
  await anHour(w);
  away = false;
  await anHour(w);
  expect(tries).toBe(10);
  expect(w.rows.get('poison')?.parked).toBe('invalid argument');
});

test('a row whose end could not be written is started again, which is harmless', async () => {
  const w = world(['a'], async () => undefined);
  const { done } = w.deps.store.starts;
  let broken = true;
  w.deps.store.starts.done = async (id) => {
    if (broken) throw new Away('store away');
    await done(id);
  };
  await relayOnce(w.deps);
  broken = false;
  await anHour(w);
  expect(w.rows.size).toBe(0);
});

test('a woken relay turns at once, and stops when told', async () => {
  const started: string[] = [];
  const w = world([], async ({ id }) => void started.push(id));
  const relay = runRelay(w.deps, 3_600_000);
  w.rows.set('late', {
    id: 'late',
    workflowId: 'late',
    tenant: 'north',
    input: {},
    attempts: 0,
    createdAt: 0,
    dueAt: 0,
  });
  w.listeners[0].wake(0);
  await expect.poll(() => started).toEqual(['late']);
  await relay.stop();
});

test('an outbox that cannot be read is tried again', async () => {
  const started: string[] = [];
  const w = world(['a'], async ({ id }) => void started.push(id));
  const { lease } = w.deps.store.starts;
  let failures = 2;
  w.deps.store.starts.lease = async (...args) => {
    if (failures > 0) {
      failures -= 1;
      throw new Away('store away');
    }
    return lease(...args);
  };
  const relay = runRelay(w.deps, 1);
  await expect.poll(() => started).toEqual(['a']);
  await relay.stop();
});

test('a ticket that is opened here starts at once, until four starts are waiting for the server', async () => {
  const server = Promise.withResolvers();
  const w = world(['a', 'b', 'c', 'd'], () => server.promise);
  for (const row of w.rows.values()) row.dueAt = 8_000;
  const relay = runRelay(w.deps, 3_600_000);
  const rooms = [...w.rows.values()].map((row) => [w.local.hasRoom(), w.local.send(row)][0]);
  expect([...rooms, w.local.hasRoom()]).toEqual([true, true, true, true, false]);
  server.resolve();
  await relay.stop();
  expect(w.rows.size).toBe(0);
});
