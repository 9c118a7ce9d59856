import { attainment } from '@perennial/domain/contracts/attainment/attainment';
import type { ClockFigure } from '@perennial/domain/contracts/attainment/rules';
import { clockKinds } from '@perennial/domain/contracts/sla/policy/rules';
import { clockStates } from '@perennial/domain/contracts/sla/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { levels, ticketStates } from '@perennial/domain/desk/ticket/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import * as fc from 'fast-check';
import mongoose from 'mongoose';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { TicketFilter } from '../../desk/ticket/port.ts';

const uri = freshDatabase();
let store: Store;
let raw: mongoose.mongo.MongoClient;

beforeAll(async () => {
  store = openStore({ uri });
  await store.ensureIndexes();
  raw = new mongoose.mongo.MongoClient(uri);
});
afterAll(async () => {
  await raw.close();
  await store.close();
});

const now = Date.parse('2026-06-01T00:00:00Z');
const day = 86_400_000;

const isEnded = (state: TicketRecord['state']): boolean => state === 'closed' || state === 'cancelled';

const drawn = fc.record({
  /** Over three pages of the index. */
  number: fc.integer({ min: 1_001, max: 2_100 }),
  openedAt: fc.integer({ min: now - 400 * day, max: now }),
  customer: fc.constantFrom('acme', 'bohai'),
  module: fc.constantFrom('inventory', 'quality'),
  assignee: fc.option(fc.constantFrom('li-wei', 'chen-jie'), { nil: undefined }),
  level: fc.constantFrom(...levels),
  state: fc.oneof(fc.constantFrom(...ticketStates), fc.constantFrom('closed' as const, 'cancelled' as const)),
  isArchived: fc.boolean(),
  /** A flush whose answer was lost is sent again. */
  isRepeated: fc.boolean(),
  clocks: fc.array(
    fc.record({
      kind: fc.constantFrom(...clockKinds),
      state: fc.constantFrom(...clockStates),
      dueAt: fc.option(fc.integer({ min: now - day, max: now + day })),
    }),
    { maxLength: 3 },
  ),
});
/** Only what has ended goes to the archive; lists of open work do not look there. */
const ticket = drawn.map((one) => ({ ...one, isArchived: one.isArchived && isEnded(one.state) }));
type Ticket = typeof ticket extends fc.Arbitrary<infer T> ? T : never;
const tickets = fc.uniqueArray(ticket, { selector: (one) => one.number, maxLength: 40 });

const recordOf = (tenant: string, one: Ticket) => {
  const { record, event } = aTicket({ tenant, number: one.number, level: one.level, openedAt: one.openedAt });
  const [clock] = record.clocks;
  if (!clock) throw new Error('the builder makes no clock');
  const { customer, module, state, assignee } = one;
  const own: TicketRecord = {
    ...record,
    customer,
    module,
    state,
    ...(assignee === undefined ? {} : { assignee }),
    clocks: one.clocks.map((own) => ({ ...clock, ...own })),
  };
  return { record: own, event };
};

const write = async (tenant: string, all: Ticket[]): Promise<TicketRecord[]> => {
  const flushes = all.flatMap((one) => {
    const { record, event } = recordOf(tenant, one);
    const workflowId = `ticket/${tenant}/${record.no}`;
    const flush = { workflowId, runId: 'run', record, events: [event], archive: one.isArchived };
    return one.isRepeated ? [flush, flush] : [flush];
  });
  await Promise.all(flushes.map((flush) => store.tickets.flush(flush)));
  return [...new Set(flushes.map(({ record }) => record))];
};

const scopeOf = (tenant: string, customer?: string): Scope => ({
  tenant,
  actor: systemActor,
  requestId: 'test',
  ...(customer === undefined ? {} : { customer }),
});

const range = fc.record(
  {
    from: fc.integer({ min: now - 400 * day, max: now }),
    to: fc.integer({ min: now - 400 * day, max: now + 1 }),
    customer: fc.constantFrom('acme', 'bohai'),
    module: fc.constantFrom('inventory', 'quality'),
    level: fc.constantFrom(...levels),
    kind: fc.constantFrom(...clockKinds),
  },
  { requiredKeys: ['from', 'to'] },
);
type Range = typeof range extends fc.Arbitrary<infer T> ? T : never;

/** The same figures, reckoned from the tickets as they are. */
const plainFigures = (records: TicketRecord[], customer: string | undefined, of: Range): ClockFigure[] =>
  records
    .filter(({ openedAt }) => of.from <= openedAt && openedAt < of.to)
    .filter((one) => of.customer === undefined || one.customer === of.customer)
    .filter((one) => customer === undefined || one.customer === customer)
    .filter((one) => of.module === undefined || one.module === of.module)
    .flatMap((one) =>
      one.clocks.map(({ level, kind, name, state, dueAt }) => ({
        ticket: one.no,
        customer: one.customer,
        module: one.module,
        openedAt: one.openedAt,
        level,
        kind,
        clock: name,
        state,
        dueAt,
      })),
    )
    .filter(({ level }) => of.level === undefined || level === of.level)
    .filter(({ kind }) => of.kind === undefined || kind === of.kind)
    .filter(({ kind }) => customer === undefined || kind === 'sla');

test('attainment is what the tickets say, whatever is archived, repeated or asked for', async () => {
  await fc.assert(
    fc.property(tickets, range, fc.constantFrom(undefined, 'acme'), async (all, of, customer) => {
      const tenant = freshName('tenant');
      const plain = plainFigures(await write(tenant, all), customer, of);
      const scope = scopeOf(tenant, customer);
      const counted = attainment(await store.reports.promiseCounts(scope, of), now);
      expect(counted).toEqual(attainment(plain, now));
      const names = (figures: ClockFigure[]) => figures.map((f) => `${f.ticket} ${f.kind} ${f.state}`).sort();
      expect(names(await store.reports.clockFigures(scope, of))).toEqual(names(plain));
    }),
    { numRuns: 40 },
  );
});

const quarter = fc
  .tuple(fc.integer({ min: now - 400 * day, max: now }), fc.integer({ min: 1, max: 90 * day }))
  .map(([from, length]) => ({ from, to: from + length }));

/** Promises to customers that were due in a half of the period, as the tickets say. */
const plainDues = (
  records: TicketRecord[],
  { from, to }: { from: number; to: number },
  half: number,
): string[] =>
  records
    .flatMap(({ clocks, ...one }) =>
      clocks
        .filter(({ kind, state }) => kind === 'sla' && state !== 'cancelled' && state !== 'paused')
        .filter(({ state, dueAt }) => state !== 'running' || (dueAt !== null && dueAt <= now))
        .map(({ level, state, dueAt }) => ({ ...one, level, isMet: state === 'met', at: dueAt ?? now })),
    )
    .filter(({ at }) => from <= at && at < to)
    .map((one) => `${one.customer} ${one.module} ${one.level} ${one.isMet} ${one.at < half ? 0 : 1}`);

test('a report reads the tickets that its period is about and no other, and counts what was due in it', async () => {
  await fc.assert(
    fc.property(tickets, quarter, fc.constantFrom(undefined, 'acme'), async (all, period, customer) => {
      const tenant = freshName('tenant');
      const scope = scopeOf(tenant, customer);
      const contract = { id: 'service', customer: 'acme' };
      const written = await write(tenant, all);
      const isIn = (at: number) => period.from <= at && at < period.to;
      const expected = written
        .filter((one) => one.customer === 'acme' && one.openedAt < period.to && one.openedAt < now)
        .filter(
          ({ updatedAt, clocks }) =>
            updatedAt >= period.from ||
            clocks
              .filter(
                ({ kind, state }) => state !== 'cancelled' && (customer === undefined || kind === 'sla'),
              )
              .some(({ dueAt }) => isIn(dueAt ?? now)),
        );
      const stories = await store.reports.stories(scope, { contract, period, now });
      expect(stories.map(({ no }) => no)).toEqual(
        expected.toSorted((a, b) => a.number - b.number).map(({ no }) => no),
      );
      const foreign = { ...contract, customer: 'bohai' };
      expect(
        await store.reports.stories(scopeOf(tenant, 'acme'), { contract: foreign, period, now }),
      ).toEqual([]);

      const half = Math.floor((period.from + period.to) / 2);
      const own = written.filter((one) => customer === undefined || one.customer === customer);
      const counted = await store.reports.dueCounts(scope, { bounds: [period.from, half, period.to], now });
      const told = counted.flatMap((one) =>
        Array<string>(one.count).fill(`${one.customer} ${one.module} ${one.level} ${one.isMet} ${one.span}`),
      );
      expect(told.toSorted()).toEqual(plainDues(own, period, half).toSorted());
    }),
    { numRuns: 25 },
  );
});

const filter = fc.record(
  {
    state: fc.uniqueArray(fc.constantFrom(...ticketStates), { minLength: 1 }),
    level: fc.uniqueArray(fc.constantFrom(...levels), { minLength: 1 }),
    customer: fc.constantFrom('acme', 'bohai'),
    module: fc.constantFrom('inventory', 'quality'),
    assignee: fc.constantFrom('li-wei', 'chen-jie', 'nobody'),
    sla: fc.constantFrom(...clockStates),
  },
  { requiredKeys: [] },
);

const isListed = (one: TicketRecord, f: Omit<TicketFilter, 'limit'>): boolean =>
  (f.state?.includes(one.state) ?? true) &&
  (f.level?.includes(one.level) ?? true) &&
  (f.customer === undefined || one.customer === f.customer) &&
  (f.module === undefined || one.module === f.module) &&
  (f.assignee === undefined || one.assignee === f.assignee) &&
  (f.sla === undefined || one.clocks.some(({ state }) => state === f.sla));

test('the pages of a list hold every ticket that fits once, newest first', async () => {
  await fc.assert(
    fc.property(tickets, filter, fc.integer({ min: 1, max: 9 }), async (all, of, limit) => {
      const tenant = freshName('tenant');
      const expected = (await write(tenant, all)).filter((one) => isListed(one, of));
      const listed: TicketRecord[] = [];
      for (let cursor: string | undefined; ;) {
        const page = { ...of, limit, ...(cursor === undefined ? {} : { cursor }) };
        const { items, nextCursor } = await store.tickets.list(scopeOf(tenant), page);
        listed.push(...items);
        if (nextCursor === undefined) break;
        expect(items).toHaveLength(limit);
        cursor = nextCursor;
      }
      expect(listed.map(({ no }) => no)).toEqual(
        expected.toSorted((a, b) => b.number - a.number).map(({ no }) => no),
      );
    }),
    { numRuns: 40 },
  );
});

const ever = { from: 0, to: Number.MAX_SAFE_INTEGER };

test('what two processes archive into one page at the same moment stands in it once', async () => {
  const tenant = freshName('tenant');
  const other = openStore({ uri });
  const [sample] = await fc.sample(ticket, { numRuns: 1 });
  if (!sample) throw new Error('no ticket was made');
  const flushes = Array.from({ length: 30 }, (_, i) => {
    const { record, event } = recordOf(tenant, { ...sample, state: 'closed', number: 1_001 + i });
    const workflowId = `ticket/${tenant}/${record.no}`;
    return { workflowId, runId: 'run', record, events: [event], archive: true };
  });
  // A third of them by both.
  await Promise.all([
    ...flushes.slice(0, 20).map((flush) => store.tickets.flush(flush)),
    ...flushes.slice(10).map((flush) => other.tickets.flush(flush)),
  ]);
  await other.close();
  const { items } = await store.tickets.list(scopeOf(tenant), { limit: 100 });
  expect(items.map(({ no }) => no)).toEqual(flushes.map(({ record }) => record.no).toReversed());
});

test('set-up writes the index of a store that has none, and leaves a good one alone', async () => {
  const tenant = freshName('tenant');
  const numbers = [await store.tickets.nextNumber(tenant), await store.tickets.nextNumber(tenant)];
  await write(
    tenant,
    (await fc.sample(ticket, { numRuns: 2 })).map((one, i) => ({
      ...one,
      number: numbers[i] ?? 0,
      state: 'closed',
      isArchived: i === 0,
    })),
  );
  const counts = async () => attainment(await store.reports.promiseCounts(scopeOf(tenant), ever), now);
  const listed = async () => (await store.tickets.list(scopeOf(tenant), { limit: 5 })).items.length;
  const before = await counts();
  expect(await listed()).toBe(2);
  const db = raw.db();
  await db.collection('archiveIndex').deleteMany({ tenant });
  for (const name of ['tickets', 'archive'])
    await db.collection(name).updateMany({ tenant }, { $unset: { promises: 1 } });
  await store.ensureIndexes();
  expect(await listed()).toBe(1);
  await db.collection<{ _id: string }>('counters').deleteOne({ _id: 'archive-index' });
  await store.ensureIndexes();
  expect(await listed()).toBe(2);
  expect(await counts()).toEqual(before);
});
