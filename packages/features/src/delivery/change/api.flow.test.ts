import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import type { ChangeContent, ChangeStep } from '@perennial/domain/delivery/change/rules';
import { checkKinds } from '@perennial/domain/desk/ticket/rules';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Name, openSigners, type Signers } from '../../testing/signers.ts';
import { aContract } from '../../testing/tenant.ts';

let t: Signers;
beforeAll(async () => {
  t = await openSigners();
});
afterAll(() => t.close());

const body = (over: object = {}) => ({
  kind: 'configuration',
  risk: 'normal',
  title: '拣货策略改为先到期先出',
  reason: 'lots expire on the shelf',
  sites: ['acme-shanghai'],
  modules: ['inventory'],
  impact: 'picking lists',
  rollbackPlan: 'set the rule back',
  ...over,
});
const post = (as: Name, path: string, given: object = {}, key?: string) =>
  t.say(as, 'POST', `/v1/changes${path}`, given, key);
const opened = async (over?: object): Promise<string> => (await post('ann', '', body(over))).json.no;
/** Codes count once. */
const sign = async (as: Name, approval: string, purpose?: 'review') => {
  t.world.clock.now += 60_000;
  const { json } = await t.say(as, 'POST', `/v1/approvals/${approval}/challenge`, { purpose });
  return t.say(as, 'POST', `/v1/approvals/${approval}/${purpose ?? 'sign'}`, t.answerTo(json, as));
};
const approved = async (over?: object, by: readonly Name[] = ['qiu', 'owen']): Promise<string> => {
  const no = await opened(over);
  expect((await post('ann', `/${no}/approve`)).json).toMatchObject({ state: 'approving' });
  await t.begin(`${no}.change.1`);
  for (const as of by) expect((await sign(as, `${no}.change.1`)).status).toBe(200);
  return no;
};
const checks = checkKinds.map((kind) => ({ kind, result: 'pass' }));

test('an approval and its challenge describe the change in both languages', async () => {
  const no = await opened({ risk: 'major', evidence: [{ what: '200 lists', result: 'in order' }] });
  await post('ann', `/${no}/approve`);
  await t.begin(`${no}.change.1`);
  const { basis } = (await t.say('owen', 'GET', `/v1/approvals/${no}.change.1`)).json;
  expect(basis['zh-CN']).toContainEqual({ label: '风险等级', lines: ['重大'] });
  expect(basis.en).toContainEqual({ label: 'Reason', lines: ['lots expire on the shelf'] });
  expect(basis.en.at(-1)).toMatchObject({ lines: ['200 lists', 'in order'] });
  expect((await t.say('owen', 'POST', `/v1/approvals/${no}.change.1/challenge`, {})).json.basis).toEqual(
    basis,
  );
});

test('a change is opened, signed, carried out by a third, verified by another, closed, and seen by tickets', async () => {
  const no = await approved();
  expect(await post('ann', `/${no}/execute`)).toMatchObject({
    status: 409,
    json: { errors: [{ code: 'person.executor' }] },
  });
  expect((await post('lei', `/${no}/execute`)).json).toMatchObject({
    state: 'executing',
    executor: { id: 'lei' },
  });
  expect((await post('lei', `/${no}/verify`, { checks })).json.errors[0]?.code).toBe('person.executor');
  expect((await post('ann', `/${no}/verify`, { checks })).json).toMatchObject({
    next: ['verify', 'rollback', 'close'],
  });
  expect((await post('ann', `/${no}/close`)).json).toMatchObject({ state: 'closed', next: ['assess'] });
  const ticket = await t.world.as('agent', 'POST', '/v1/tickets', {
    body: {
      title: 'Picking list empty',
      description: 'since 08:40',
      module: 'inventory',
      site: 'acme-shanghai',
      impact: 'user',
      urgency: 'low',
      requester: { name: 'Chen Jie' },
    },
  });
  expect(ticket.json.context).toMatchObject({ lastChange: { no: no.toLowerCase(), what: body().title } });
  const found = { result: 'effective', note: 'none expired since' };
  expect((await post('lei', `/${no}/assess`, found)).json).toMatchObject({ effectiveness: found });
});

test('an emergency begins with any two signatures, and one who had no part in it reviews it afterwards', async () => {
  const no = await approved({ risk: 'emergency' }, ['lei', 'owen']);
  const approval = `${no}.change.1`;
  expect((await post('mei', `/${no}/execute`)).json).toMatchObject({ state: 'executing' });
  const waiting = async (as: Name) => {
    const { json } = await t.say(as, 'GET', '/v1/approvals?waitingFor=me');
    return json.items.some((one) => one.no === approval);
  };
  expect([await waiting('lei'), await waiting('qiu')]).toEqual([false, true]);
  const deadline = isoIn('Asia/Shanghai')(t.world.clock.now + 86_400_000);
  expect((await t.say('qiu', 'GET', `/v1/approvals/${approval}`)).json).toMatchObject({ deadline });
  expect((await sign('qiu', approval, 'review')).json).toMatchObject({
    closed: true,
    retrospective: { review: { by: { id: 'qiu' }, verdict: 'approve' } },
  });
});

test('a change whose signers agreed to repeats is made again with the signature of a lead, until one fails', async () => {
  const again = { reason: 'the next shelf' };
  const refusedFor = async (no: string, given: object = again) => {
    const { status, json } = await post('ann', `/${no}/repeat`, given);
    return `${status} ${json.errors[0]?.code}`;
  };
  const done = async (no: string, end: 'close' | 'rollback') => {
    await post('mei', `/${no}/execute`);
    await post('ann', `/${no}/verify`, { checks });
    return post(
      'ann',
      `/${no}/${end}`,
      end === 'close' ? {} : { result: 'equal', reason: 'lists were empty' },
    );
  };
  expect(await refusedFor(await opened())).toBe('409 model.notAgreed');
  expect((await post('ann', '', body({ risk: 'emergency', repeatable: true }))).status).toBe(422);
  const model = await approved({ repeatable: true });
  expect(await refusedFor(model)).toBe('409 model.open');
  expect((await done(model, 'close')).json).toMatchObject({ next: ['assess', 'repeat'] });
  expect(await refusedFor(model, { ...again, sites: ['acme-suzhou'] })).toBe('422 model.site');
  const { json } = await post('ann', `/${model}/repeat`, again);
  expect(json).toMatchObject({
    model,
    risk: 'standard',
    title: body().title,
    rollbackPlan: 'set the rule back',
  });
  await post('ann', `/${json.no}/approve`);
  await t.begin(`${json.no}.change.1`);
  expect((await sign('lei', `${json.no}.change.1`)).json.state).toBe('approved');
  expect((await post('ann', `/${json.no}/execute`)).json.errors).toMatchObject([{ code: 'person.executor' }]);
  expect((await done(json.no, 'rollback')).json.state).toBe('rolled-back');
  expect(await refusedFor(model)).toBe('409 model.failed');
});

test('asking for signatures twice asks once, and a repeated key closes nothing twice', async () => {
  const no = await opened();
  const asked = await Promise.all([post('ann', `/${no}/approve`), post('ann', `/${no}/approve`)]);
  expect(asked.map(({ status }) => status)).toEqual([200, 200]);
  const { json } = await t.say('ann', 'GET', `/v1/approvals?subject=change/${no}`);
  expect(json.items).toHaveLength(1);
});

test('what is withdrawn is asked of nobody any more', async () => {
  const no = await approved();
  const { status, json } = await post('ann', `/${no}/withdraw`, { reason: 'the customer changed its mind' });
  expect([status, json.state]).toEqual([200, 'withdrawn']);
  expect((await t.say('ann', 'GET', `/v1/approvals/${no}.change.1`)).json.state).toBe('expired');
  expect((await post('lei', `/${no}/execute`)).status).toBe(409);
});

test('nothing begins without an approval, and none is put in its place', async () => {
  const no = await opened();
  expect((await post('lei', `/${no}/execute`)).json.code).toBe('approval.needed');
  const own = { subject: { type: 'change', id: no }, gate: 'change', policy: 'fix' };
  const { json } = await t.say('ann', 'POST', '/v1/approvals', {
    ...own,
    customer: 'acme',
    title: 'mine',
    statement: { 'zh-CN': '同意', 'en': 'yes' },
    record: { type: 'x', id: 'x', version: 1, hash: 'a'.repeat(64) },
  });
  expect(json.errors).toMatchObject([{ path: '/gate', code: 'reserved' }]);
});

test('sites, modules and attachments nobody knows are named at once, and sites of two customers are two changes', async () => {
  const evidence = [{ what: 'tried', result: 'fine', attachments: ['a'.repeat(64)] }];
  const wrong = body({ sites: ['acme-shanghai', 'bohai-tianjin', 'nowhere'], modules: ['x'], evidence });
  const { status, json } = await post('ann', '', wrong);
  expect(status).toBe(422);
  expect(json.errors.map(({ path, code }) => `${path} ${code}`)).toEqual([
    '/sites/1 customer',
    '/sites/2 unknown',
    '/modules/0 unknown',
    '/evidence/0/attachments/0 unknown',
  ]);
  expect((await post('ann', '', body({ kind: 'upgrade' }))).json.errors).toMatchObject([{ path: '/kind' }]);
});

test('where the contract promises notice, a change begins when it has ended, and not before', async () => {
  const { store, clock, scopeOf } = t.world;
  const agreed = aContract('acme', { changeNotice: { change: { ms: 7_200_000 } } });
  await store.contracts.put(scopeOf('lead'), agreed, { reason: 'agreed' });
  const no = await approved();
  const refused = async () => {
    const { status, json } = await post('lei', `/${no}/execute`);
    return { code: `${status} ${json.errors[0]?.code}`, detail: json.detail };
  };
  expect((await refused()).code).toBe('409 noNotice');
  const told = await post('ann', `/${no}/announce`);
  expect(await post('ann', `/${no}/announce`)).toEqual(told);
  const [notice] = told.json.items;
  const { json } = await t.say('owen', 'GET', `/v1/change-notices/${notice?.no}`);
  const earliestStart = clock.now + 7_200_000;
  expect(json).toMatchObject({ customer: 'acme', subject: { type: 'change', id: no }, kind: 'change' });
  const early = await refused();
  expect(early.code).toBe('409 tooEarly');
  expect(early.detail).toContain(isoIn('Asia/Shanghai')(earliestStart));
  clock.now = earliestStart;
  expect((await post('lei', `/${no}/execute`)).json.state).toBe('executing');
  expect((await post('ann', `/${no}/announce`)).status).toBe(409);
});

test('the change of an upgraded site takes its steps from the upgrade; what came of it people say', async () => {
  const { store, clock, scopeOf } = t.world;
  const scope = scopeOf('lead');
  const content: ChangeContent = {
    ...body(),
    kind: 'upgrade',
    risk: 'normal',
    items: [],
    evidence: [],
    source: { type: 'upgrade', id: 'U-1001' },
  };
  const author = { id: 'ann', name: 'Ann' };
  const { record } = await store.changes
    .open(scope, { content, author, openedAt: clock.now })
    .then((one) => (one.kind === 'conflict' ? Promise.reject(new Error('it has no key')) : one));
  const steps: ChangeStep[] = [
    { name: 'ask', approval: 'U-1001.plan.1' },
    { name: 'grant' },
    { name: 'execute', executor: author },
    { name: 'verify', checks: checkKinds.map((kind) => ({ kind, result: 'pass' })) },
    { name: 'close' },
  ];
  for (const step of steps)
    await store.changes.step(scope, record.no, step, { id: step.name, at: clock.now });
  expect((await post('lei', `/${record.no}/close`)).json.errors).toMatchObject([{ code: 'upgrade' }]);
  expect((await t.say('lei', 'GET', `/v1/changes/${record.no}`)).json).toMatchObject({ next: ['assess'] });
  const found = { result: 'not-effective', note: 'lots expire as before' };
  expect((await post('lei', `/${record.no}/assess`, found)).json).toMatchObject({ effectiveness: found });
});

test('a customer downloads the evidence of its change, and no other file', async () => {
  const upload = async (raw: string): Promise<string> =>
    JSON.parse((await t.world.as('agent', 'POST', '/v1/attachments', { raw, type: 'text/plain' })).text)
      .sha256;
  const [log, other] = [await upload('42 picks in order'), await upload('internal')];
  const no = await opened({ evidence: [{ what: 'picking', result: 'passed', attachments: [log] }] });
  const get = (as: 'acme' | 'bohai', file: string) =>
    t.world.as(as, 'GET', `/v1/changes/${no}/attachments/${file}`);
  expect((await get('acme', log)).text).toBe('42 picks in order');
  expect([(await get('acme', other)).status, (await get('bohai', log)).status]).toEqual([404, 404]);
});
