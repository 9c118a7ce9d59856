import { feeActions } from '@perennial/domain/platform/access/fee';
import { accessMatrix } from '@perennial/domain/platform/access/matrix';
import type { Role } from '@perennial/domain/scope/rules';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openWorld, type World } from '../../../../testing/world.ts';

let world: World;
beforeAll(async () => {
  world = await openWorld();
});
afterAll(() => world.close());

const me = async (by: keyof World['secrets']) => {
  const headers = { authorization: `Bearer ${world.secrets[by]}` };
  const response = await world.app.request('/v1/me', { headers });
  expect(response.status).toBe(200);
  return response.json();
};
const openTo = (role: Role) =>
  accessMatrix.filter(({ roles }) => roles.includes(role)).map(({ action }) => action);

test.each(['agent', 'lead', 'administrator'] as const)(
  '%s is told every action open to them',
  async (role) => {
    const answer = await me(role);
    expect(answer).toMatchObject({ tenant: 'north', roles: [role], may: openTo(role) });
    expect(answer).not.toHaveProperty('customer');
  },
);

test('a customer is told whose, and what customers may', async () => {
  expect(await me('acme')).toMatchObject({
    customer: 'acme',
    roles: ['customer'],
    may: openTo('customer').filter((action) => !feeActions.includes(action)),
  });
});

test('nobody is told without a credential', async () => {
  expect((await world.app.request('/v1/me')).status).toBe(401);
});
