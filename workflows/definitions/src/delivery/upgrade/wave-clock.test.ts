/** Events emitted when an upgrade's start or waves are late. */
import { office } from '@perennial/domain/contracts/sla/testing/clocks';
import type { UpgradeEventKind } from '@perennial/domain/delivery/upgrade/run/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { expect, test } from 'vitest';
import { minute } from '../site-upgrade/testing/play.ts';
import { apply } from './apply.ts';
import { nextDeadline } from './deadlines.ts';
import type { WorkflowState } from './state.ts';
import { playFleet } from './testing/fleet.ts';

const hour = 60 * minute;
const day = 24 * hour;
const at = Date.UTC(2026, 10, 2, 1);
const hours = { people: office, versionOf: () => 1 };
const sites = ['one', 'two', 'three'].map((id) => ({ id }));
const waves = [
  { name: 'canary', take: { count: 1 }, soakMs: day },
  { name: 'rest', take: { rest: true }, parallel: 2 },
] as const;

/** Advances time with no site activity. Returns the state and the emitted events with their times. */
const wait = (state: WorkflowState, until: number): [WorkflowState, [UpgradeEventKind, number][]] => {
  let now = state;
  for (let next = nextDeadline(now); next && next.at <= until; next = nextDeadline(now))
    now = apply(now, { type: 'deadline' }, next.at);
  return [now, now.events.filter(({ seq }) => seq > state.record.seq).map((e) => [e.kind, e.at])];
};

test('a wave that does not end in time is late, then escalated; the next one should have begun', () => {
  const fleet = playFleet({ plan: aPlan({ waves: [...waves] }), sites, at, hours });
  fleet.say('start', {});
  fleet.go(() => fleet.record().waves[0]?.clock !== undefined);
  const [canary] = fleet.record().waves;
  const { startedAt = 0, plannedMs = 0 } = canary?.clock ?? {};
  expect(plannedMs).toBeGreaterThan(hour);
  const [after, said] = wait(fleet.state(), startedAt + 3 * day);
  const ofWaves = said.filter(([kind]) => kind.startsWith('wave-'));
  expect(ofWaves).toEqual([
    ['wave-late', startedAt + plannedMs],
    ['wave-escalated', startedAt + Math.floor(1.5 * plannedMs)],
    ['wave-late-start', startedAt + plannedMs + day + hour],
  ]);
  // Each event is emitted once.
  expect(wait(after, startedAt + 90 * day)[1].filter(([kind]) => kind.startsWith('wave-'))).toEqual([]);
});

test('paused time does not count against a wave', () => {
  const fleet = playFleet({ plan: aPlan({ waves: [...waves] }), sites, at, hours });
  fleet.say('start', {});
  fleet.go(() => fleet.record().waves[0]?.clock !== undefined);
  const due = nextDeadline(fleet.state());
  fleet.say('pause', { reason: 'month end' });
  expect(nextDeadline(fleet.state())).toBeUndefined();
  const resume = { id: 'r', name: 'resume', requestId: 'test', body: {} } as const;
  const actor = { id: 'lei', kind: 'person', role: 'lead', name: 'Lei' } as const;
  const later = fleet.now() + 5 * day;
  const command = { ...resume, actor, receivedAt: later };
  const resumed = apply(fleet.state(), { type: 'command', command }, later);
  expect(nextDeadline(resumed)).toEqual({ ...due, at: (due?.at ?? 0) + 5 * day });
});

test('a missed start without signatures is reported once, even if never started', () => {
  const startAt = new Date(at + 2 * day).toISOString();
  const missed = [['start-missed', at + 2 * day]];
  const plan = aPlan({ waves: [...waves], startAt });
  const idle = playFleet({ plan, sites, at, hours });
  expect(wait(idle.state(), at + 90 * day)[1]).toEqual(missed);
  const unsigned = playFleet({ plan, sites, at, hours, signs: false });
  unsigned.say('start', {});
  unsigned.go(() => unsigned.record().phase === 'approval');
  const said = wait(unsigned.state(), at + 90 * day)[1];
  expect(said.filter(([kind]) => kind === 'start-missed')).toEqual(missed);
  const signed = playFleet({ plan, sites, at, hours, noticeMs: 2 * day });
  signed.say('start', {});
  signed.go();
  expect(signed.kinds()).not.toContain('start-missed');
});
