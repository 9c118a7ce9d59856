import { unheardAnswer } from '@perennial/test-simulator/checks/tickets';
import { expect, test } from 'vitest';

const refused = [
  { seq: 2, event: 'resolved', recipient: 'requester', address: 'a@b.invalid', state: 'sent' },
];

test.each([
  ['resolved', 'reply', [], 0],
  ['resolved', 'customer', [], 1],
  ['closed', 'nobody', [{ seq: 3, kind: 'closed', data: { by: 'silence' } }], 1],
  ['resolved', 'customer', [{ seq: 3, kind: 'delivery-settled', data: {} }], 0],
])('a refused answer on a ticket that is %s, with the turn %s and %j', (state, turn, events, count) => {
  expect(unheardAnswer({ no: 'T-1', state, turn }, events, refused)).toHaveLength(count);
});
