import { allServices } from '@perennial/domain/contracts/contract/testing/files';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stepYear } from '../../../customers/contract-year/actions/step.ts';
import { day, openLearners } from '../../../testing/learners.ts';
import { aBody, aContract } from '../../../testing/tenant.ts';

let t: Awaited<ReturnType<typeof openLearners>>;
beforeAll(async () => {
  t = await openLearners();
  await t.person('root', 'administrator');
});
afterAll(() => t.close());

const kinds = (duties) => duties.map(({ subject }) => subject.split('/')[0]).sort();
const reason = 'has left';

test('a key of the staff cannot confirm a reading', async () => {
  const no = await t.approve(await t.draft({ audience: { staff: true } }));
  expect((await t.post('mei', `documents/${no}/read`, { revision: 1 })).json.messageCode).toBe(
    'key.signInRequired',
  );
});

test('everything that a leaver owns is listed, and goes to the successor', async () => {
  const { store, system, clock } = t;
  const [contract, owner] = ['acme-2026', 'mei'];
  const site = await store.registers.get(system, 'sites', 'acme-shanghai');
  await store.registers.put(system, 'sites', [{ ...site, accountManager: owner }], reason);
  await store.contracts.put(system, aContract('acme', { services: allServices(), obligations: { owner } }), {
    reason,
  });
  await stepYear(
    { store, now: () => clock.now, consoleUrl: '' },
    { tenant: 'north', id: `${contract}.2026` },
  );
  await t.post('lei', 'improvements', { contract, owner, what: 'Review', dueOn: '2026-06-01' });
  await t.post('lei', 'problems', { title: 'Labels', owner });
  await t.draft({ owner });
  await t.post(owner, 'courses', { id: 'basics', title: 'Basics' });
  await t.post(owner, 'training-sessions', {
    course: 'basics',
    customer: 'acme',
    attendees: ['ada'],
    startsAt: new Date(clock.now + day),
  });
  const { no } = (await t.post('lei', 'tickets', aBody())).json;
  await t.post('lei', `tickets/${no}/visits`, { engineer: owner, purpose: 'Scanner' });
  await store.surveyPlans.create(system, {
    id: contract,
    customer: 'acme',
    every: 'quarter',
    owner,
    openedAt: clock.now,
  });
  await store.dashboards.create(system, {
    customer: 'acme',
    key: 'k',
    name: 'Stock',
    owner,
    openedAt: clock.now,
  });
  await store.identity.activation.deactivate(system, owner, reason);

  const all = [
    'contract',
    'contract-year',
    'course',
    'dashboard',
    'document',
    'improvement',
    'problem',
    'sites',
    'survey-plan',
    'training-session',
    'visit',
  ];
  expect(kinds((await t.get('root', 'people/mei/handover')).json.items)).toEqual(all);
  expect(kinds((await t.get('root', 'people/mei/erase')).json.obstacles)).toEqual(all);
  for (const to of ['ada', 'mei', 'nobody'])
    expect((await t.post('root', 'people/mei/handover', { to, reason })).status).toBe(422);

  const { reassigned, remaining } = (await t.post('root', 'people/mei/handover', { to: 'pam', reason })).json;
  expect([kinds(reassigned), remaining]).toEqual([all, []]);
  expect(kinds((await t.get('root', 'people/pam/handover')).json.items)).toEqual(all);
  expect((await store.contracts.versionAt(system, contract, clock.now - 1)).obligations.owner).toBe(owner);
});
