/** Random stories of tickets as their events tell them: legal ones, in the order a desk would write them. */
import * as fc from 'fast-check';
import { faultClasses, levels, ticketTypes } from '../../../desk/ticket/rules.ts';
import type { TicketEvent } from '../../../platform/audit/rules.ts';
import type { Told } from '../ticket-fact.ts';

const hour = 3_600_000;

export const told = (
  ticket: Partial<Omit<Told, 'events'>>,
  events: { kind: TicketEvent['kind']; at: number; data?: TicketEvent['data'] }[],
): Told => ({
  no: 'T-1001',
  type: 'incident',
  module: 'inventory',
  level: 'P1',
  openedAt: events[0]?.at ?? 0,
  ...ticket,
  events: events.map(({ kind, at, data = {} }, i) => ({
    seq: i + 1,
    kind,
    at,
    notedAt: at,
    data,
    actor:
      kind === 'accepted'
        ? { id: 'wang-fang', kind: 'customer', role: 'customer' }
        : { id: 'li-wei', kind: 'person', role: 'agent' },
    visibility: 'public',
    changes: [],
  })),
});

/** What may follow; `solved` and `open` say what each state allows. */
const open = [
  'responded',
  'triaged',
  'releveled',
  'message-received',
  'held',
  'resolved',
  'cancelled',
] as const;
const solved = ['accepted', 'reopened'] as const;
type Step = {
  act: (typeof open)[number] | (typeof solved)[number];
  after: number;
  class: number;
  level: number;
};

const step: fc.Arbitrary<Step> = fc.record({
  act: fc.constantFrom(...open, 'resolved', ...solved),
  after: fc.integer({ min: 1, max: 200 }),
  class: fc.nat(faultClasses.length - 1),
  level: fc.nat(levels.length - 1),
});

const storyOf = (no: number, type: Told['type'], module: string, openedAt: number, steps: Step[]): Told => {
  const events: Parameters<typeof told>[1] = [{ kind: 'opened', at: openedAt, data: { level: 'P3' } }];
  let [at, state] = [openedAt, 'open'];
  let resolvedAt = 0;
  let isAccepted = false;
  for (const { act, after, class: c, level } of steps) {
    if (state === 'cancelled' || (state === 'solved') !== solved.some((one) => one === act)) continue;
    if (act === 'accepted' && isAccepted) continue;
    isAccepted = act === 'accepted';
    at += after * hour;
    if (act === 'held') {
      events.push({ kind: 'held', at, data: { on: 'customer' } });
      events.push({ kind: 'resumed', at: at + hour, data: { on: 'customer', heldMs: hour } });
      at += hour;
      continue;
    }
    const data: Record<typeof act, TicketEvent['data']> = {
      'responded': {},
      'triaged': { class: faultClasses[c] ?? 'data' },
      'releveled': { level: levels[level] ?? 'P3' },
      'message-received': {},
      'resolved': {},
      'cancelled': {},
      'accepted': level === 0 ? {} : { rating: 1 + (after % 5) },
      'reopened': { resolvedAt },
    };
    events.push({ kind: act, at, data: data[act] });
    if (act === 'resolved') [state, resolvedAt] = ['solved', at];
    if (act === 'reopened') state = 'open';
    if (act === 'cancelled') state = 'cancelled';
  }
  return told({ no: `T-${no}`, type, module, openedAt }, events);
};

/** Some tickets, opened within 100 days from 0. */
export const stories: fc.Arbitrary<Told[]> = fc
  .array(
    fc.tuple(
      fc.constantFrom(...ticketTypes),
      fc.constantFrom('inventory', 'gl', 'udi'),
      fc.integer({ min: 0, max: 2_400 }),
      fc.array(step, { maxLength: 12 }),
    ),
    { maxLength: 30 },
  )
  .map((all) =>
    all.map(([type, module, hours, steps], i) => storyOf(1_001 + i, type, module, hours * hour, steps)),
  );
