import { expect, test } from 'vitest';
import { check, type Evidence } from './check.ts';

const sound = (): Evidence => {
  const events = [
    { no: 'T-1', seq: 1, kind: 'opened', at: 100 },
    { no: 'T-1', seq: 2, kind: 'started', at: 200 },
    { no: 'T-2', seq: 1, kind: 'opened', at: 300 },
    { no: 'T-2', seq: 2, kind: 'clock-breached', at: 5_300 },
  ];
  return {
    faultsInjected: 1,
    acks: events.slice(0, 3).map(({ no, kind }) => ({ no, kind, sentAt: 0, ackedAt: 1 })),
    refusals: [{ path: '/v1/tickets', status: 429, retryAfter: '1', body: '' }],
    unanswered: ['T-2'],
    responseMs: 5_000,
    tickets: [
      { no: 'T-1', openedAt: 100 },
      { no: 'T-2', openedAt: 300 },
    ],
    events,
    bookings: [{ no: 'T-2' }],
    audited: [...events],
    auditError: undefined,
    delivered: [...events],
    replays: ['T-1', 'T-2'].map((no) => ({ workflowId: `ticket/demo/${no}`, error: undefined })),
  };
};

test('accepts a run in which everything adds up', () => {
  expect(check(sound())).toEqual([]);
});

test.each<[string, (e: Evidence) => unknown, string]>([
  ['a lost ticket', (e) => e.tickets.shift(), 'is stored 0 times'],
  ['a lost command', (e) => e.events.splice(1, 1), '"started" was acknowledged, and is stored 0 times'],
  ['a doubled command', (e) => e.events.push({ ...e.events[1], seq: 3 }), 'is stored 2 times'],
  ['a doubled ticket', (e) => e.tickets.push({ no: 'T-3', openedAt: 0 }), 'returned for 0 requests'],
  ['a reused number', (e) => e.acks.push(e.acks[0]), 'returned for 2 requests'],
  ['a missing breach', (e) => e.events.pop(), 'has breaches at []'],
  ['a misdated breach', (e) => Object.assign(e.events[3], { at: 5_301 }), 'has breaches at [5301]'],
  ['a breach booked twice', (e) => e.bookings.push({ no: 'T-2' }), '2 booked breaches'],
  ['a gap in the audit log', (e) => e.audited.shift(), 'the audit log has events 2,'],
  ['a rewritten audit log', (e) => Object.assign(e, { auditError: 'bad root' }), 'bad root'],
  ['a lost notification', (e) => e.delivered.pop(), 'the webhook has events 1,'],
  ['a broken history', (e) => Object.assign(e.replays[0], { error: 'Nondeterminism' }), 'failed to replay'],
  ['a workflow that was not replayed', (e) => e.replays.pop(), 'not every workflow was replayed'],
  ['a 500', (e) => Object.assign(e.refusals[0], { status: 500 }), 'returned 500'],
  ['no Retry-After', (e) => Object.assign(e.refusals[0], { retryAfter: null }), 'Retry-After: null'],
  ['a 429 to an alert', (e) => Object.assign(e.refusals[0], { path: '/v1/hooks/alertmanager' }), '429'],
  ['a run without faults', (e) => Object.assign(e, { faultsInjected: 0 }), 'no fault was injected'],
  ['a run without load', (e) => Object.assign(e, { acks: [], tickets: [] }), 'Inconclusive'],
])('finds %s', (_, corrupt, violation) => {
  const evidence = sound();
  corrupt(evidence);
  expect(check(evidence).join('\n')).toContain(violation);
});
