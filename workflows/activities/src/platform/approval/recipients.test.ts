import { anApproval } from '@perennial/testkit/flow/an-approval';
import { expect, test } from 'vitest';
import { addresseesOf } from './recipients.ts';

test.each([
  [['customer'], ['ma']],
  [[], []],
])('an earlier signer with the roles %j hears of a change: %j', async (roles, expected) => {
  const signer = { id: 'ma', customer: 'acme', roles, isActive: true, contacts: { email: 'ma@example.com' } };
  const event = { seq: 3, kind: 'record-changed', at: 1, actor: { id: 'lei' }, data: {} };
  const record = anApproval({ customer: 'acme', signatures: [{ by: signer, void: { at: 1 } }] });
  const found = await addresseesOf({ registers: { people: async () => [signer] } }, event, record);
  expect(found.map(({ id }) => id)).toEqual(expected);
});
