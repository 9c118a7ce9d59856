import { expect, test } from 'vitest';
import { hearsOfCorrection } from './correction.ts';
import { contactsToNotify, isTicketReader } from './subscribers.ts';

const manager = { name: '经理', email: 'manager@x', subscribed: true };
const namesakes = [1, 2].map((n) => ({ name: '高峰', email: `gao${n}@x`, phone: `10${n}` }));
const owner = { id: 'ma', name: '马丽', roles: ['customer-owner'], contacts: { email: 'owner@x' } };
const mailed = (contacts, ticket) =>
  contactsToNotify({ customer: { contacts: [] }, site: { contacts }, people: [owner] }, ticket).map(
    ({ email }) => email,
  );

test('a site’s subscribers get no ticket whose site is only a default', () => {
  const requester = { name: '刘洋', email: 'liu@x' };
  expect(mailed([manager], { requester, sources: { site: 'unknown' } })).toEqual([]);
  expect(mailed([manager], { requester, sources: { site: 'inferred' } })).toEqual(['manager@x']);
});

test.each([{ name: '高峰' }, { name: '高峰', phone: '102' }, { name: '马丽' }, { name: '老赵' }])(
  'mail for the caller %j, who has no address, is not redirected',
  (requester) => {
    expect(mailed(namesakes, { requester })).toEqual([]);
    expect(mailed([manager, ...namesakes], { requester })).toEqual(['manager@x']);
  },
);

test('a user is mailed about the ticket that they opened, unless it is somebody else’s', () => {
  expect(mailed([], { requester: { name: '马丽' }, openedBy: 'ma' })).toEqual(['owner@x']);
  expect(mailed([], { requester: { name: '老赵' }, openedBy: 'ma' })).toEqual([]);
});

test('an alert goes to the contacts, or to the owners if all have unsubscribed', () => {
  const alerted = (contacts) =>
    contactsToNotify(
      { customer: { contacts }, people: [owner], owners: ['ma'] },
      { type: 'alert', requester: { name: 'Monitor' } },
    ).map(({ email }) => email);
  expect(alerted(namesakes)).toEqual(['gao1@x', 'gao2@x']);
  expect(alerted([{ ...manager, subscribed: false }])).toEqual(['owner@x']);
});

test('a ticket is read by its requester, CC and the customer’s people, until they are deactivated', () => {
  const rows = { customer: { contacts: [manager] }, people: [{ ...owner, deactivatedAt: '2026-01-01' }] };
  const ticket = { requester: { email: 'liu@x' }, cc: ['cc@x', 'owner@x'] };
  const all = ['LIU@x', 'cc@x', 'manager@x', 'owner@x', 'stranger@x'];
  expect(all.filter((one) => isTicketReader(rows, ticket, one))).toEqual(all.slice(0, 3));
});

test.each([
  [{ changed: [] }, []],
  [{ changed: [], located: true }, ['customerContact', 'assignee', 'group']],
  [{ changed: ['impact'] }, ['assignee', 'group']],
  [{ changed: ['requester'] }, ['requester', 'assignee']],
])('the correction %j of an unassigned P1 notifies %j', (data, audiences) => {
  const all = ['requester', 'cc', 'customerContact', 'assignee', 'group'];
  expect(all.filter((one) => hearsOfCorrection(one, { data }, { level: 'P1' }))).toEqual(audiences);
});
