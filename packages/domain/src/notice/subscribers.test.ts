import { expect, test } from 'vitest';
import { hearsOfCorrection } from './correction.ts';
import { contactsToNotify } from './subscribers.ts';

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

test('a caller is matched only if one address fits', () => {
  const contacts = [manager, ...namesakes];
  expect(mailed(contacts, { requester: { name: '高峰' } })).toEqual(['manager@x']);
  expect(mailed(contacts, { requester: { name: '高峰', phone: '102' } })).toEqual(['gao2@x', 'manager@x']);
});

test('a caller without an address is answered through the site’s contacts, or the owner', () => {
  const requester = { name: '老赵' };
  expect(mailed(namesakes.slice(1), { requester })).toEqual(['gao2@x']);
  expect(mailed([], { requester })).toEqual(['owner@x']);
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
