import { eachService } from '@perennial/domain/contracts/entitlement/each-service';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { createLogger } from '@perennial/service-kit/logger';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Desk, openDesk } from '../../desk/ticket/api/testing/desk.ts';
import { stepJobs } from '../../testing/step-jobs.ts';
import { aContract } from '../../testing/tenant.ts';
import { bookFieldWork, cancelUnusedSessions } from './api/send-commands.ts';
import { hashOfReport } from './rules/visit-steps.ts';

const hour = 3_600_000;
let desk: Desk;
let customer: Desk['li'];
let lead: Scope;

beforeAll(async () => {
  desk = await openDesk();
  const { store, scopeOf } = desk.world;
  lead = scopeOf('lead');
  const { levels } = aContract('acme');
  const arrival = {
    name: 'arrival',
    goal: 'manual',
    startsOn: 'attached',
    targetMs: hour,
    hours: { kind: '24x7' },
  };
  const contract = aContract('acme', {
    levels: { ...levels, P1: { clocks: [...levels.P1.clocks, arrival] } },
    services: {
      ...eachService(() => ({ included: true })),
      desk: { included: true, entitlement: { unit: 'hours', amount: 100, per: 'year' } },
    },
  });
  await store.contracts.put(lead, contract, { reason: 'with an arrival clock' });
  await store.registers.put(lead, 'people', [
    {
      ...(await store.registers.get(lead, 'people', 'zhao.min')),
      id: 'chen',
      name: 'Chen Jie',
      customer: 'acme',
    },
  ]);
  customer = await desk.person('chen', 'customer', 'acme');
  const key = (await store.keys.list(lead)).find(({ person }) => person === 'chen');
  await store.keys.authorise(scopeOf('acme'), key.id, true, 'our own integration');
});
afterAll(() => desk.world.close());

const pass = (minutes: number) => {
  desk.world.clock.now += minutes * 60_000;
};
const iso = (minutesAgo: number) => new Date(desk.world.clock.now - minutesAgo * 60_000).toISOString();
const ticket = async (no: string) => (await desk.world.store.tickets.get(lead, no)).record;
const arrivalOf = async (no: string) => (await ticket(no)).clocks.find(({ name }) => name === 'arrival');
const drawn = async (no: string) => (await desk.world.store.entitlements.ofTicket(lead, no)).drawn;

const ok = async (reply) => {
  const { status, json, text } = await reply;
  expect(status, text).toBeLessThan(300);
  return json;
};

const close = async (no: string) => {
  for (const [name, body] of [
    ['triage', { class: 'configuration' }],
    [
      'respond',
      {
        plan: 'We replace the scanner and test a label',
        none: 'harmless',
        nextSteps: [{ what: 'Fix', owner: 'li.wei', by: iso(-60) }],
      },
    ],
    ['start', {}],
    ['propose-fix', { summary: 'Fixed', changeRecord: { noChange: 'advice' } }],
    ['verify', { checks: ['function', 'data', 'regression'].map((kind) => ({ kind, result: 'pass' })) }],
    ['close', {}],
  ])
    await ok(desk.li.post(`/tickets/${no}/${name}`, body));
};

const aVisit = async (over = {}, body = {}) => {
  const no = await desk.acme.open({ module: 'quality', ...over });
  const request = {
    engineer: 'wang.fang',
    purpose: 'Replace the scanner',
    checklist: ['Test a label'],
    ...body,
  };
  const visit = await ok(desk.li.post(`/tickets/${no}/visits`, request, 'dispatch'));
  const step = (name, given = {}, by = desk.wang, key = undefined) =>
    by.post(`/visits/${visit.id}/${name}`, given, key);
  const finish = async () => {
    await ok(step('checklist', { item: 0, result: 'done' }));
    return ok(step('check-out', { summary: 'Replaced it' }, desk.wang, 'out'));
  };
  return { no, visit, request, step, finish };
};

const aSession = async () => {
  const no = await desk.acme.open({ module: 'quality' });
  const { id } = await ok(
    desk.li.post(`/tickets/${no}/remote-sessions`, { tool: 'ToDesk', purpose: 'Read the log' }),
  );
  return { no, step: (name, body = {}, by = desk.li) => by.post(`/remote-sessions/${id}/${name}`, body) };
};

test('a visit runs the arrival clock, is signed for its hash, and draws its hours once', async () => {
  const { no, visit, request, step, finish } = await aVisit();
  expect(Date.parse(visit.arrivalDueAt)).toBe(desk.world.clock.now + hour);
  expect((await desk.li.post(`/tickets/${no}/visits`, request, 'dispatch')).json.id).toBe(visit.id);
  expect((await desk.li.post(`/tickets/${no}/visits`, request)).status).toBe(409);
  pass(30);
  expect(await ok(step('check-in'))).toMatchObject({ state: 'on-site', arrivalDueAt: visit.arrivalDueAt });
  expect((await arrivalOf(no)).state).toBe('met');
  expect((await step('check-out', { summary: 'Done' })).json.detail).toMatch(
    /1 checklist item has no result/,
  );
  expect((await step('checklist', { item: 1, result: 'done' })).status).toBe(422);
  pass(90);
  const first = await finish();
  expect((await ok(step('check-out', { summary: 'Replaced it' }, desk.wang, 'out'))).reportHash).toBe(
    first.reportHash,
  );
  expect((await step('check-out', { summary: 'Replaced it' })).status).toBe(409);

  await ok(step('dispute', { reason: 'It was two scanners' }, customer));
  const drawing = { name: 'Chen', strokes: [[1, 2, 3, 4]] };
  expect((await step('sign-on-site', { ...drawing, hash: first.reportHash })).status).toBe(409);
  const { reportHash: hash } = await ok(step('revise', { summary: 'Replaced both', reason: 'As objected' }));
  expect((await step('sign', { hash: first.reportHash }, customer)).json.code).toBe('revision.conflict');
  expect((await step('sign', { hash }, desk.li)).status).toBe(403);
  expect((await step('sign', { hash }, await desk.person('chen', 'customer', 'acme'))).status).toBe(403);
  expect((await step('sign', { hash }, desk.acme)).status).toBe(403);
  expect((await ok(step('sign', { hash }, customer))).signature).toMatchObject({
    name: 'Chen Jie',
    via: 'key',
    hash,
  });
  expect((await step('revise', { summary: 'Other', reason: 'Later' })).status).toBe(409);
  expect(hashOfReport((await desk.world.store.visits.get(lead, visit.id)).report)).toBe(hash);

  await close(no);
  expect((await ticket(no)).work).toHaveLength(1);
  expect(await drawn(no)).toBe(1.5 * hour);
});

test('a check-out after the ticket has closed still draws, but a work entry by hand does not', async () => {
  const { no, step, finish } = await aVisit();
  await ok(step('check-in'));
  pass(60);
  await close(no);
  expect((await finish()).timeLogged).toBe(true);
  expect(await drawn(no)).toBe(hour);
  expect((await desk.li.post(`/tickets/${no}/log-work`, { from: iso(9), to: iso(1) })).status).toBe(409);
  expect((await desk.li.post(`/tickets/${no}/visits`, { engineer: 'li.wei', purpose: 'More' })).status).toBe(
    409,
  );
});

test('time is logged once although the ticket’s answers are lost, and not on a cancelled ticket', async () => {
  const { world } = desk;
  const { no, visit, step, finish } = await aVisit();
  await ok(step('check-in'));
  pass(15);
  const { answer } = world.flow;
  world.flow.answer = async (given) => {
    await answer(given);
    throw new DomainError('flow.unavailable', msg('service.jobFailed'));
  };
  expect((await finish()).timeLogged).toBeUndefined();
  world.flow.answer = answer;
  // With another id, as after the workflow has forgotten the first.
  const command = (workflowId, envelope) =>
    answer({ workflowId, envelope: { ...envelope, id: `${envelope.id}+` } });
  const deps = {
    store: world.store,
    command,
    now: () => world.clock.now,
    logger: createLogger('t', 'silent'),
  };
  while (await stepJobs('field-work', deps, (job) => bookFieldWork(deps, job)));
  expect(await world.store.visits.get(lead, visit.id)).toMatchObject({ timeLogged: true, outbox: [] });
  expect((await ticket(no)).work).toHaveLength(1);

  const other = await aVisit();
  await ok(other.step('check-in'));
  await ok(desk.li.post(`/tickets/${other.no}/cancel`, { reason: 'Duplicate' }));
  expect((await other.finish()).timeLogged).toBe(false);
});

test('cancelling a visit cancels its clock, unless that is already breached', async () => {
  const [early, late] = [await aVisit(), await aVisit()];
  await ok(early.step('cancel', { reason: 'Solved remotely' }));
  pass(61);
  await ok(late.step('cancel', { reason: 'Nobody could go' }));
  expect([(await arrivalOf(early.no)).state, (await arrivalOf(late.no)).state]).toEqual([
    'cancelled',
    'breached',
  ]);
});

test('a visit needs no arrival clock, but real staff and plausible times', async () => {
  const { no, visit, step } = await aVisit({ impact: 'user', urgency: 'low' }, { checklist: undefined });
  expect(visit.arrivalDueAt).toBeUndefined();
  expect(visit.checklist).toHaveLength(5);
  for (const engineer of ['nobody', 'chen'])
    expect((await step('reassign', { engineer, reason: 'Ill' })).status).toBe(422);
  pass(10);
  for (const at of [iso(-5), iso(30)]) expect((await step('check-in', { at })).status).toBe(422);
  const { checkIn } = await ok(step('check-in', { at: iso(8) }));
  expect(Date.parse(checkIn.enteredAt) - Date.parse(checkIn.at)).toBe(8 * 60_000);
  expect((await desk.bohai.get(`/visits?ticket=${no}`)).json.items).toEqual([]);
});

test('of two dispatches at once, one is refused', async () => {
  const no = await desk.acme.open();
  const replies = await Promise.all(
    [desk.li, desk.wang].map((by) => by.post(`/tickets/${no}/visits`, { engineer: 'li.wei', purpose: 'Go' })),
  );
  expect(replies.map(({ status }) => status).sort()).toEqual([201, 409]);
});

test('a remote session starts only after consent, and its time is drawn', async () => {
  const { no, step } = await aSession();
  expect((await step('start')).status).toBe(409);
  expect((await step('consent')).status).toBe(403);
  pass(5);
  expect((await ok(step('consent', {}, customer))).consent).toMatchObject({
    name: 'Chen Jie',
    via: 'key',
  });
  expect((await step('start', { at: iso(3) })).status).toBe(422);
  await ok(step('start'));
  pass(20);
  expect(await ok(step('end', { summary: 'Cleared the queue' }))).toMatchObject({
    state: 'ended',
    timeLogged: true,
  });
  const timeline = await customer.get(`/tickets/${no}/timeline`);
  expect(timeline.text).toContain('Cleared the queue');
  const [requested, ended] = timeline.json.items.filter(({ kind }) => kind === 'update-posted');
  expect(ended.requestId).not.toBe(requested.requestId);
  await close(no);
  expect(await drawn(no)).toBe(hour / 2);
});

test('a withdrawn consent ends the time that counts, and a declined session cannot start', async () => {
  const { no, step } = await aSession();
  await ok(step('record-consent', { name: 'Chen', via: 'phone' }));
  await ok(step('start'));
  pass(10);
  expect((await ok(step('decline', {}, customer))).state).toBe('stopped');
  pass(50);
  await ok(step('end', { summary: 'Stopped on request' }));
  const [{ from, to }] = (await ticket(no)).work;
  expect(to - from).toBe(600_000);

  const declined = await aSession();
  await ok(declined.step('decline', {}, customer));
  expect((await declined.step('record-consent', { name: 'Chen', via: 'phone' })).status).toBe(409);
  expect((await declined.step('start')).status).toBe(409);
});

test('a session that has not started ends with its ticket', async () => {
  const { no, step } = await aSession();
  await ok(step('consent', {}, customer));
  await ok(desk.li.post(`/tickets/${no}/cancel`, { reason: 'Solved itself' }));
  expect((await step('start')).status).toBe(409);
  const { store, clock } = desk.world;
  await cancelUnusedSessions({ store, now: () => clock.now });
  expect((await customer.get(`/remote-sessions/${no}-R1`)).json.state).toBe('cancelled');
});

test('a key that the owner has not authorised cannot consent, and a recorded consent is announced', async () => {
  const { step } = await aSession();
  const refused = await step('consent', {}, await desk.person('chen', 'customer', 'acme'));
  expect(refused.json).toMatchObject({ status: 403, messageCode: 'key.notAuthorised' });
  const { consent } = await ok(step('record-consent', { name: 'Chen Jie', via: 'phone' }));
  expect(consent).toMatchObject({ via: 'phone', recordedBy: expect.any(String) });
  expect(desk.world.given.at(-1).envelope.body).toMatchObject({
    visibility: 'public',
    text: expect.stringContaining('Chen Jie'),
  });
});

test.each(['before', 'after'])(
  'a visit that is priced %s its ticket closes is charged once, and draws no hours',
  async (when) => {
    const { no, visit, step, finish } = await aVisit();
    const price = (amount) =>
      desk.world.as('lead', 'POST', `/v1/visits/${visit.id}/price`, { body: { price: amount } });
    expect((await price(80_000)).status).toBe(409);
    await ok(step('check-in'));
    pass(60);
    await finish();
    pass(30);
    await ok(desk.li.post(`/tickets/${no}/log-work`, { from: iso(30), to: iso(0), note: 'remote' }));
    if (when === 'after') await close(no);
    await Promise.all([8_000, 9_000].map((amount) => ok(price(amount))));
    await Promise.all([80_000, 80_000].map((amount) => ok(price(amount))));
    if (when === 'before') await close(no);
    expect(await drawn(no)).toBe(0.5 * hour);
    const { items } = await desk.world.store.accountItems.list(lead, { work: visit.id });
    expect(items.filter(({ reversedOn }) => !reversedOn)).toMatchObject([{ amount: 80_000 }]);
  },
);
