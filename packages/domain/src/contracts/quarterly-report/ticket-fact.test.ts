import { expect, test } from 'vitest';
import { told } from './testing/stories.ts';
import { resolvedAt, ticketFact } from './ticket-fact.ts';

const story = told({}, [
  { kind: 'opened', at: 100, data: { level: 'P2' } },
  { kind: 'triaged', at: 110, data: { class: 'data' } },
  { kind: 'releveled', at: 120, data: { old: 'P2', level: 'P1' } },
  { kind: 'responded', at: 130 },
  { kind: 'held', at: 140, data: { on: 'customer' } },
  { kind: 'message-received', at: 150 },
  { kind: 'resumed', at: 150, data: { on: 'customer', heldMs: 10 } },
  { kind: 'resumed', at: 160, data: { on: 'vendor', heldMs: 5 } },
  { kind: 'resolved', at: 200 },
  { kind: 'reopened', at: 230, data: { resolvedAt: 200 } },
  { kind: 'message-received', at: 240 },
  { kind: 'resolved', at: 300 },
]);

test('all that was told before an instant', () => {
  const fact = ticketFact(story, 1_000);
  expect(fact).toEqual({
    no: 'T-1001',
    type: 'incident',
    module: 'inventory',
    level: 'P1',
    class: 'data',
    openedAt: 100,
    respondedAt: 130,
    waitedMs: 40,
    asked: 1,
    solutions: [{ at: 200, reopenedAt: 230 }, { at: 300 }],
    marks: [
      { kind: 'releveled', at: 120 },
      { kind: 'held', at: 140 },
      { kind: 'reopened', at: 230 },
    ],
  });
  expect(fact && resolvedAt(fact)).toBe(300);
});

test.each([
  [100, undefined],
  [101, { level: 'P2', solutions: [] }],
  [200, { level: 'P1', solutions: [] }],
  [201, { solutions: [{ at: 200 }] }],
  [231, { solutions: [{ at: 200, reopenedAt: 230 }] }],
])('at %i, what is told from then on is not known yet', (until, fact) => {
  if (fact) expect(ticketFact(story, until)).toMatchObject(fact);
  else expect(ticketFact(story, until)).toBeUndefined();
});

test('a ticket is closed late where a promise to the customer was broken and not found kept after all', () => {
  const marks = (...kinds: Parameters<typeof told>[1]) =>
    ticketFact(told({}, [{ kind: 'opened', at: 1 }, ...kinds, { kind: 'closed', at: 9 }]), 10)?.marks;
  const broken = (kind: string) =>
    ({ kind: 'clock-breached', at: 5, data: { clock: 'response', kind } }) as const;
  const withdrawn = { kind: 'breach-withdrawn', at: 6, data: { clock: 'response' } } as const;
  expect(marks(broken('sla'))).toEqual([{ kind: 'closed-late', at: 9 }]);
  expect(marks(broken('sla'), withdrawn)).toBeUndefined();
  expect(marks(broken('ola'))).toBeUndefined();
});

test('an answered incident is not drawn for review, and is a fault only if triage found one', () => {
  const factOf = (data) =>
    ticketFact(
      told({}, [
        { kind: 'triaged', at: 1, data },
        { kind: 'resolved', at: 2, data: { answered: true } },
      ]),
      9,
    );
  expect(factOf({})).toMatchObject({ type: 'question', solutions: [{ answered: true }] });
  expect(factOf({})?.marks).toBeUndefined();
  expect(factOf({ class: 'data' })?.type).toBe('incident');
});
