import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { openSession } from '@perennial/connectors/database/postgres/session';
import { postgresSource } from '@perennial/connectors/database/postgres/source';
import { startPostgres, type TestPostgres } from '@perennial/connectors/testing/postgres';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { aBarePlan } from '@perennial/domain/delivery/migration/testing/a-bare-plan';
import type { Text } from '@perennial/messages/message';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { isWithinHours } from './hours.ts';
import { laneSlotsFor, paceOfLane, paceOfReader, rateFor } from './throttle.ts';

let server: TestPostgres;
beforeAll(async () => {
  server = await startPostgres();
}, 90_000);
afterAll(() => server?.stop());

const night = { from: '22:00', to: '06:00' };

test.each([
  ['2026-11-02T13:59:00Z', false],
  ['2026-11-02T14:00:00Z', true],
  ['2026-11-02T21:59:00Z', true],
  ['2026-11-02T22:00:00Z', false],
])('%s is within 22:00 to 06:00 in Shanghai: %s', (at, within) =>
  expect(isWithinHours(new Date(at), 'Asia/Shanghai', night)).toBe(within),
);

test('within its hours it goes as fast as it can, by the clock of the source; what is set by hand always counts', () => {
  const throttle = { rowsPerSecond: 500, hours: night };
  const noonInShanghai = new Date('2026-11-02T04:00:00Z');
  expect(rateFor(throttle, {}, noonInShanghai)).toBe(500);
  expect(rateFor(throttle, {}, noonInShanghai, 'America/New_York')).toBeUndefined();
  expect(rateFor(throttle, { rowsPerSecond: 9_000 }, noonInShanghai, 'America/New_York')).toBe(9_000);
  expect(rateFor(undefined, {})).toBeUndefined();
});

test('two sessions with the source make a lane; fewer lanes may be set by hand, never more', () => {
  expect(laneSlotsFor({ maxSourceSessions: 5 })).toBe(2);
  expect(laneSlotsFor({ maxSourceSessions: 5 }, { lanes: 1 })).toBe(1);
  expect(laneSlotsFor({ maxSourceSessions: 5 }, { lanes: 8 })).toBe(2);
  expect(laneSlotsFor(undefined, { lanes: 8 })).toBe(8);
});

test('while more sessions are at work on the source than the plan allows no chunk begins; once they rest one does', async () => {
  const open = (name: string) => openSession({ connectionString: server.url, name, schema: 'public' });
  const [target, holder, ...users] = await Promise.all(['perennial', 'erp', 'erp', 'erp'].map(open));
  if (target === undefined || holder === undefined) throw new Error('no sessions');
  const source = await postgresSource({ connectionString: server.url });
  await createLedger(target);
  const told: unknown[] = [];
  const waits = (why?: Text) => void told.push(why?.message);
  /** The active session count at each poll. */
  const seen: number[] = [];
  const watched = {
    ...source,
    server: {
      lagMs: async () => 0,
      busy: async () => {
        const busy = (await source.server?.busy()) ?? -1;
        seen.push(busy);
        return busy;
      },
    },
  };
  const begins = async (maxActiveSessions: number): Promise<string> => {
    const plan = aBarePlan({ throttle: { maxActiveSessions } });
    const { signal } = new AbortController();
    const pace = paceOfLane(
      { plan, run: 'M-1', target, source: watched },
      { seat: 1, signal, waits, over: () => undefined },
    );
    return (await pace.next()) === undefined ? 'not at all' : `after ${seen.splice(0).join(', ')}`;
  };
  expect(await begins(0)).toBe('after 0');
  // A session waiting for a lock counts as active.
  await holder.query('SELECT pg_advisory_lock(1)');
  const waiting = users.map((user) => user.query('SELECT pg_advisory_lock_shared(1)'));
  while ((await source.server?.busy()) !== users.length);
  expect(await begins(2)).toBe('after 2');
  expect(told.splice(0)).toEqual([undefined, undefined]);
  const next = begins(1);
  await vi.waitUntil(() => seen.length >= 2, { timeout: 30_000 });
  await holder.query('SELECT pg_advisory_unlock(1)');
  await Promise.all(waiting);
  expect(await next).toMatch(/^after 2, 2, (2, )*[01]$/);
  expect([told[0], told.at(-1)]).toEqual(['The source has more than 1 active sessions.', undefined]);
  await source.close();
  await Promise.all([target, holder, ...users].map((one) => one.end()));
});

test('whoever profiles the source keeps to the plan, too: small chunks, and a rest that pays for each', async () => {
  const target = await openSession({ connectionString: server.url, name: 'perennial' });
  const source = await postgresSource({ connectionString: server.url });
  const told: (string | undefined)[] = [];
  /** Counts the waits that release the worker's slot. */
  let aside = 0;
  const job = { signal: new AbortController().signal, waits: (why?: Text) => void told.push(why?.message) };
  const of = (throttle: Plan['throttle']) => ({ plan: aBarePlan({ throttle }), target, source });
  expect(paceOfReader(of({ maxSourceSessions: 4 }), job)).toBeUndefined();
  const pace = paceOfReader(of({ rowsPerSecond: 400 }), {
    ...job,
    aside: (resting) => {
      aside += 1;
      return resting();
    },
  });
  expect(await pace?.next()).toEqual({ rows: 400 });
  const began = performance.now();
  await pace?.done({ read: 200, tookMs: 0 });
  await pace?.next();
  expect(performance.now() - began).toBeGreaterThan(490);
  expect(aside).toBeGreaterThan(0);
  expect(new Set(told)).toEqual(new Set(['The plan allows 400 rows per second.']));
  await Promise.all([target.end(), source.close()]);
});
