import { expect, test } from 'vitest';
import { completedSteps } from './steps.ts';

const contract = { customer: 'a', from: '2000-01-01', to: '2999-12-31', timeZone: 'UTC' };
const grant = { id: '1', from: '', expiresAt: '', person: 'p', grantedBy: 'admin', reason: 'new' };
const user = { customer: 'a', status: 'invited' as const, roles: [{ ...grant, role: 'customer' as const }] };
const ready = {
  customers: [{ id: 'a' }],
  sites: [{ customer: 'a' }],
  contracts: [contract],
  people: [user],
  hasTicket: false,
};

test('a step counts only if it lets a customer open a ticket', () => {
  expect(completedSteps(ready)).toMatchObject({ contract: true, user: true, agent: false, ticket: false });
  expect(completedSteps({ ...ready, contracts: [{ ...contract, to: '2001-01-01' }] }).contract).toBe(false);
  expect(completedSteps({ ...ready, sites: [{ customer: 'b' }] }).contract).toBe(false);
  expect(completedSteps({ ...ready, people: [{ ...user, status: 'uninvited' }] }).user).toBe(false);
  expect(completedSteps({ ...ready, people: [{ ...user, customer: 'b' }] }).user).toBe(false);
});
