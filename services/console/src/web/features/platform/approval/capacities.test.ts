import { policies } from '@perennial/domain/platform/approval/policies';
import { expect, test } from 'vitest';
import { waysFor, whyNot } from './capacities.ts';
import type { Approval } from './queries.ts';

const now = Date.parse('2026-01-05T09:00:00+08:00');
const approval = (over: Partial<Approval> = {}): Approval => ({
  no: 'M-1.load.1',
  customer: 'acme',
  subject: { type: 'migration', id: 'M-1' },
  gate: 'load',
  attempt: 1,
  title: 'Load',
  statement: { 'zh-CN': '同意', 'en': 'I agree' },
  record: { type: 'plan', id: 'M-1', version: 1, hash: 'a' },
  policy: policies['two-of-three'],
  author: { id: 'ann', name: 'Ann' },
  state: 'pending',
  closed: false,
  waitsForMe: true,
  signatures: [],
  delegations: [],
  missing: [{ role: 'lead', count: 1 }],
  tenant: 'north',
  seq: 1,
  rev: 1,
  window: undefined,
  breakGlass: undefined,
  retrospective: undefined,
  openedAt: '2026-01-05T08:00:00+08:00',
  updatedAt: '2026-01-05T08:00:00+08:00',
  approvedAt: undefined,
  deadline: undefined,
  links: { self: '' },
  ...over,
});
const signature = (id: string, over: object = {}): Approval['signatures'][number] => ({
  id: `s-${id}`,
  by: { id, name: id },
  role: 'lead',
  purpose: 'approve',
  meaning: 'approved',
  verdict: 'approve',
  authentication: 'passkey',
  at: '2026-01-05T08:30:00+08:00',
  ...over,
});

test('whoever holds a missing role signs for it; a lead could also approve alone in an emergency', () => {
  const purposes = waysFor(approval(), { id: 'bo', roles: ['lead'] }, now).map(({ purpose }) => purpose);
  expect(purposes).toEqual(['approve', 'break-glass']);
});

test('a role that was handed on is signed on behalf of its holder, for as long as that holds', () => {
  const delegation = {
    from: { id: 'li', name: 'Li' },
    to: { id: 'wu', name: 'Wu' },
    role: 'lead' as const,
    since: '2026-01-05T08:00:00+08:00',
    until: '2026-01-05T10:00:00+08:00',
    reason: 'away',
  };
  const wu = { id: 'wu', roles: ['agent' as const] };
  const given = approval({ delegations: [delegation] });
  expect(waysFor(given, wu, now)).toEqual([
    { purpose: 'approve', role: 'lead', onBehalfOf: delegation.from },
  ]);
  expect(waysFor(given, wu, Date.parse(delegation.until))).toEqual([]);
});

test('an emergency approval is reviewed by somebody else', () => {
  const breakGlass = {
    signature: 's',
    by: { id: 'bo', name: 'Bo' },
    reason: 'outage',
    at: '2026-01-05T08:30:00+08:00',
    reviewDueAt: '2026-01-06T08:30:00+08:00',
    overdueAt: undefined,
    review: undefined,
  };
  const alone = approval({ state: 'approved', waitsForMe: false, breakGlass });
  const qa = ['qa' as const];
  expect(waysFor(alone, { id: 'su', roles: qa }, now)).toEqual([{ purpose: 'review' }]);
  expect(waysFor(alone, { id: 'bo', roles: qa }, now)).toEqual([]);
  const retrospective = { reviewDueAt: breakGlass.reviewDueAt, overdueAt: undefined, review: undefined };
  const quick = approval({
    state: 'executing',
    retrospective,
    signatures: [signature('bo')],
    missing: [{ role: 'qa', count: 1 }],
  });
  expect(waysFor(quick, { id: 'su', roles: qa }, now)).toEqual([{ purpose: 'review' }]);
  expect(waysFor(quick, { id: 'bo', roles: qa }, now)).toEqual([]);
});

test('who has nothing to sign is told why', () => {
  const lead = { id: 'bo', roles: ['lead' as const] };
  expect(whyNot(approval({ closed: true }), lead)).toBe('closed');
  const both = approval({ closed: true, signatures: [signature('bo')] });
  expect(whyNot(both, lead)).toBe('signedAndClosed');
  expect(whyNot(approval({ author: { id: 'bo', name: 'Bo' } }), lead)).toBe('author');
  expect(whyNot(approval({ signatures: [signature('bo')] }), lead)).toBe('signed');
  const taken = { at: '2026-01-05T08:40:00+08:00', why: 'revoked' as const, by: 'bo' };
  expect(whyNot(approval({ signatures: [signature('bo', { void: taken })] }), lead)).toBe('role');
});
