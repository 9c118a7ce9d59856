/** The vendor alone cannot remove a breach, a running SLA target or a credit. */

import { createLogger } from '@perennial/service-kit/logger';
import { approvalFlow } from '@perennial/testkit/flow/approval-flow';
import { releaseDatabases } from '@perennial/testkit/stack/fresh';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { recalculateSlas } from '../../../desk/ticket/actions/recalculate-slas.ts';
import { reducerFlow } from '../../../testing/reducer-flow.ts';
import { type Name, openSigners, type Signers } from '../../../testing/signers.ts';
import { stepJobs } from '../../../testing/step-jobs.ts';
import { aBody, aContract } from '../../../testing/tenant.ts';
import { morning, type World } from '../../../testing/world.ts';

const minute = 60_000;
const id = 'acme-2026';
const clocks = (name: string, target: string) => ({ clocks: [{ name, target, hours: '24x7' }] });
const withResponse = (target: string) => ({
  levels: { P1: clocks('response', target), P2: clocks('response', '2h'), P3: clocks('resolution', '24h') },
});
const fee = (amount: number) => ({ annualFee: { currency: 'CNY', amount } });
const file = {
  ...aContract('acme'),
  ...withResponse('40s'),
  ...fee(37_200_000),
  credits: {
    clauses: [{ id: 'any', on: {}, amount: { fixed: 20_000 } }],
    alternative: { kind: 'upgrade-guarantee', note: 'P2 as P1' },
  },
};
const backdated = '&effectiveFrom=2026-01-02';

let signers: Signers;
let world: World;
let flow: ReturnType<typeof reducerFlow>;
afterEach(releaseDatabases);
beforeEach(async () => {
  signers = await openSigners();
  world = signers.world;
  flow = reducerFlow(world.store, () => world.clock.now);
  world.flow.answer = flow.answer;
  // Nothing has happened under the contract, so even a fee can be added from its first day.
  expect((await amend({}, '&effectiveFrom=2026-01-01')).status).toBe(201);
});
afterEach(() => signers.close());

const post = (path: string, body: object) => world.as('lead', 'POST', `/v1/${path}`, { body });
const get = async (path: string) => (await world.as('lead', 'GET', `/v1/${path}`)).json;
const amend = (over: object, query = '') => post(`contracts?reason=agreed${query}`, { ...file, ...over });
const open = async (over: object = {}): Promise<string> => (await post('tickets', aBody(over))).json.no;
const wait = async (no: string, ms = minute): Promise<string> => {
  world.clock.now += ms;
  await flow.tick(`ticket/north/${no}`);
  return no;
};
const breached = async (): Promise<string> => wait(await open());
const recalculate = async (): Promise<void> => {
  const deps: Parameters<typeof recalculateSlas>[0] = {
    store: world.store,
    command: (workflowId, envelope) => flow.answer({ workflowId, envelope }),
    now: () => world.clock.now,
    logger: createLogger('runner', 'silent'),
  };
  for (let step = 0; step < 4; step += 1) {
    await stepJobs('sla-recalculation', deps, (job) => recalculateSlas(deps, job));
    world.clock.now += 2_000;
  }
};
const sign = async (approval: string, as: Name = 'owen', body: object = {}) => {
  world.clock.now += minute;
  await signers.begin(approval);
  const challenge = await signers.say(as, 'POST', `/v1/approvals/${approval}/challenge`, body);
  if (challenge.status !== 200) return challenge;
  return signers.say(as, 'POST', `/v1/approvals/${approval}/sign`, signers.answerTo(challenge.json, as));
};
const credits = async () => (await get('credits')).items.toReversed();
const concessions = async () => (await get(`contracts/${id}/concessions`)).items;
const clockOf = async (no: string, name = 'response') =>
  (await world.store.tickets.get(world.scopeOf('lead'), no))?.record.clocks.find(
    (clock) => clock.name === name,
  );
const quarter = async () => {
  world.clock.now += 1;
  return (await world.store.quarterlyReports.read(world.scopeOf('lead'), { contract: id, period: '2026-Q1' }))
    ?.report;
};
const whatIf = async (scenario: object = {}) =>
  (await post(`contract-years/${id}.2026/what-if`, scenario)).json;
const owed = { state: 'proposed', amount: 20_000 };

test('an amendment from now keeps an earlier breach and its credit, and moves a running clock', async () => {
  const [late, running] = [await breached(), await open()];
  expect((await amend({ ...withResponse('8h'), credits: undefined })).status).toBe(201);
  await recalculate();
  expect(await clockOf(late)).toMatchObject({ state: 'breached', dueAt: morning + 40_000 });
  expect(await clockOf(running)).toMatchObject({ state: 'running', dueAt: morning + 481 * minute });
  expect(await credits()).toMatchObject([owed]);
  const real = { due: 1, met: 0, credits: 20_000 };
  expect(await whatIf()).toMatchObject({ actual: real, whatIf: real });
});

test('a back-dated weaker SLA waits for the owner, and withdraws only the breaches that it lists', async () => {
  const listed = await breached();
  const preview = await amend(withResponse('8h'), `${backdated}&dryRun=true`);
  expect(preview.text).toMatch(new RegExp(`withdrawn, with credits of ¥200.00: ${listed}.*40 s → 8 hours`));
  expect(await concessions()).toEqual([]);
  const {
    status,
    json: { approval },
  } = await amend(withResponse('8h'), backdated);
  expect(status).toBe(202);
  expect((await amend(withResponse('8h'), backdated)).json.approval).toBe(approval);
  expect((await sign(approval, 'lei')).status).toBe(409);
  expect((await sign(approval, 'bo')).status).toBe(404);
  expect(await get(`contracts/${id}`)).toMatchObject({ version: 2 });
  expect(await quarter()).not.toHaveProperty('concessions');

  await breached();
  expect((await sign(approval)).status).toBe(200);
  await recalculate();
  expect(await credits()).toMatchObject([{ ticket: listed, state: 'void' }, owed]);
  expect((await quarter())?.concessions).toMatchObject([
    { approval, cost: { amount: 20_000 }, signedBy: { id: 'owen' } },
  ]);

  const record = await world.store.approvals.get(world.scopeOf('lead'), approval);
  if (!record) throw new Error('The approval is missing');
  await world.store.approvals.flush({
    workflowId: record.workflow.id,
    runId: 'run',
    record,
    events: [],
    deliveries: [],
  });
  expect(await concessions()).toMatchObject([{ state: 'applied' }]);
  expect(await get(`contracts/${id}`)).toMatchObject({ version: 3 });
});

test('a higher fee for past days states its price, and a later amendment makes the request stale', async () => {
  await open();
  const { approval } = (await amend(fee(74_400_000), backdated)).json;
  // January costs 1,000 yuan more a day, from the 2nd to the 5th.
  expect(await concessions()).toMatchObject([{ state: 'pending', cost: { amount: 400_000 } }]);
  expect((await amend({ title: 'Support', ...fee(30_000_000) }, backdated)).status).toBe(201);
  expect(await concessions()).toMatchObject([{ state: 'stale' }]);
  expect((await sign(approval)).json.errors).toMatchObject([{ code: 'signature.stale' }]);
  expect((await amend(fee(74_400_000), '&effectiveFrom=2026-01-05')).status).toBe(201);
});

test('moving the term over past days needs the signature without an effective date too', async () => {
  await open();
  const body = { ...file, from: '2026-01-04' };
  const { approval } = (await amend(body)).json;
  world.clock.now += minute;
  expect((await amend(body)).json).toMatchObject({ approval });
  await sign(approval);
  expect(await get(`contracts/${id}`)).toMatchObject({ from: '2026-01-04' });
});

test('an earlier start holds behind a later version too, and the owner reads when that one takes over', async () => {
  await amend(fee(74_400_000), '&effectiveFrom=2026-02-01');
  await open();
  const term = { from: '2025-10-01', to: '2026-09-30' };
  const { approval } = (await amend({ ...term, ...fee(12_000_000) }, '&effectiveFrom=2025-10-01')).json;
  const { time, money } = (await get(`approvals/${approval}`)).summary['zh-CN'];
  expect(money[1]).toContain('由 ¥527,000.00 变为 ¥536,000.00');
  expect(time).toEqual([
    '追溯至 2025-10-01 00:00 起生效。',
    '2026-02-01 00:00 起生效的修订照常执行，届时年服务费为 ¥744,000.00。',
  ]);
  await sign(approval);
  const scope = { tenant: 'north' };
  expect(await world.store.contracts.inForce(scope, 'acme', world.clock.now)).toMatchObject({
    ...term,
    ...fee(12_000_000),
  });
  // Four months at ¥10,000 and eight at ¥62,000.
  expect((await get('customers/acme/account')).contracts).toMatchObject([
    { balance: 12_000_000, upcoming: 41_600_000 },
  ]);
});

test('a monitor makes a lower availability target for the past need the signature', async () => {
  const target = (percent: number) => amend({ availability: { target: percent, per: 'month' } }, backdated);
  await target(99.9);
  expect((await target(99.5)).status).toBe(201);
  const monitor = await world.as('lead', 'PUT', '/v1/sites/acme-shanghai/monitors/job', {
    body: { name: 'Job', probe: { how: 'heartbeat' } },
  });
  expect(monitor.status, monitor.text).toBeLessThan(300);
  expect((await target(90)).status).toBe(202);
});

test.each([
  ['waive', { state: 'waived' }],
  ['choose', { state: 'agreed', amount: 0 }],
])('the owner may dispute a credit, and staff %s only with the owner’s signature', async (command, after) => {
  await breached();
  const path = `credits/${(await credits())[0]?.id}`;
  const request = async (): Promise<string> =>
    (await post(`${path}/${command}`, { reason: 'goodwill' })).json.approval;
  const outdated = await request();
  expect((await signers.say('owen', 'POST', `/v1/${path}/dispute`, { reason: 'too low' })).status).toBe(200);
  expect((await sign(outdated)).status).toBe(409);
  await sign(await request(), 'owen', { verdict: 'reject', reason: 'no' });
  expect(await credits()).toMatchObject([{ state: 'disputed', amount: 20_000 }]);
  await sign(await request());
  expect(await credits()).toMatchObject([after]);
  expect(await concessions()).toMatchObject([
    { state: 'stale' },
    { state: 'declined' },
    { state: 'applied' },
  ]);
  expect((await post(`${path}/${command}`, { reason: 'again' })).status).toBe(409);
  const signed = [{ kind: 'credit', cost: { amount: 20_000 } }];
  expect((await quarter())?.concessions).toMatchObject(signed);
  expect(await world.store.annualReports.compose(world.scopeOf('lead'), `${id}.2026`)).toMatchObject({
    concessions: signed,
  });
});

test('a key in the owner’s name cannot choose the alternative, but the owner can sign its request', async () => {
  await breached();
  await signers.say('owen', 'POST', `/v1/credits/${(await credits())[0]?.id}/choose`, {
    reason: 'preferred',
  });
  expect(await credits()).toMatchObject([owed]);
  await sign((await concessions())[0]?.approval ?? '');
  expect(await credits()).toMatchObject([{ state: 'agreed', amount: 0 }]);
});

test('a ticket with an SLA cannot be merged into an uncovered one', async () => {
  const no = await open();
  await amend({ to: '2026-01-05' });
  world.clock.now += 16 * 60 * minute;
  expect((await post(`tickets/${no}/merge`, { into: await open() })).json.errors).toMatchObject([
    { code: 'noSla' },
  ]);
});

test('a signature that arrives after its credit has changed applies nothing', async () => {
  await breached();
  const path = `credits/${(await credits())[0]?.id}`;
  const { approval } = (await post(`${path}/waive`, { reason: 'goodwill' })).json;
  signers.outside.away = true;
  const { signature } = (await sign(approval)).json;
  await post(`${path}/agree`, { reason: 'checked' });
  await approvalFlow(world.store, () => world.clock.now).command({
    workflowId: `approval/north/${approval}`,
    name: 'sign',
    id: signature,
    argument: { signature, requestId: 'relay' },
  });
  expect(await credits()).toMatchObject([{ state: 'agreed' }]);
  expect(await concessions()).toMatchObject([{ state: 'stale', signedBy: { id: 'owen' } }]);
});

test.each([
  ['P3', { impact: 'user', urgency: 'low' }],
  ['P2', { impact: 'module', urgency: 'high' }],
])('a P1 that is merged into an older, paused %s keeps its level and due time', async (_, level) => {
  const into = await open(level);
  await post(`tickets/${into}/triage`, { class: 'data' });
  expect((await post(`tickets/${into}/hold`, { on: 'customer', reason: 'logs' })).status).toBe(200);
  world.clock.now += 10 * minute;
  expect((await post(`tickets/${await open()}/merge`, { into })).status).toBe(200);
  expect(await get(`tickets/${into}`)).toMatchObject({ level: 'P1' });
  expect(await clockOf(into)).toMatchObject({ state: 'running', dueAt: morning + 10 * minute + 40_000 });
  await wait(into);
  expect(await credits()).toMatchObject([{ ...owed, ticket: into, level: 'P1' }]);
  expect(await whatIf({ targetPercent: 200 })).toMatchObject({ actual: { due: 1 }, whatIf: { due: 0 } });
});

test('a merge keeps the target’s earlier due time, counts a breach once, and is sampled like a cancellation', async () => {
  const [late, minor, first] = [
    await breached(),
    await open({ impact: 'user', urgency: 'low' }),
    await open(),
  ];
  world.clock.now += 10_000;
  const second = await open();
  await post(`tickets/${second}/merge`, { into: first });
  expect(await clockOf(first)).toMatchObject({ dueAt: morning + minute + 40_000 });
  await post(`tickets/${first}/cancel`, { reason: 'not ours' });
  await post(`tickets/${late}/merge`, { into: minor });
  await wait(minor);
  expect(await clockOf(minor, 'resolution')).toMatchObject({ state: 'running', level: 'P3' });
  expect(await credits()).toMatchObject([{ ticket: late }]);
  const sampled = (await quarter())?.oversight?.tickets.map(({ ticket, marks }) => [ticket, marks[0]?.kind]);
  expect(sampled).toEqual([
    [late, 'merged'],
    [minor, 'releveled'],
    [first, 'cancelled'],
    [second, 'merged'],
  ]);
});

test('a cancellation keeps a breach whose timer has not fired, with the overrun up to then', async () => {
  const no = await open();
  world.clock.now += minute;
  await post(`tickets/${no}/cancel`, { reason: 'not ours' });
  world.clock.now += 60 * minute;
  expect(await credits()).toMatchObject([{ ...owed, overrunMs: 20_000 }]);
  expect((await quarter())?.breaches).toMatchObject([{ overrunMs: 20_000 }]);
});

test.each(['P2', 'P3'])('a downgrade to %s keeps the breach, also in a what-if', async (level) => {
  const no = await breached();
  await post(`tickets/${no}/priority`, { level, reason: 'one user only' });
  expect((await amend({ title: 'Support' }, backdated)).status).toBe(201);
  await recalculate();
  expect(await clockOf(no)).toMatchObject({ state: 'breached', level: 'P1' });
  expect(await credits()).toMatchObject([owed]);
  const real = { due: 1, met: 0, credits: 20_000 };
  for (const scenario of [{}, { targetPercent: 50 }])
    expect(await whatIf(scenario)).toMatchObject({ actual: real, whatIf: real });
});
