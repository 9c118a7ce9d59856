import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { reducerFlow } from '../../testing/reducer-flow.ts';
import { stepJobs } from '../../testing/step-jobs.ts';
import { aBody } from '../../testing/tenant.ts';
import { openWorld, type World } from '../../testing/world.ts';
import { runRule } from './actions/run-rule.ts';

let world: World;
const now = () => world.clock.now;
const post = (path: string, body: object) => world.as('lead', 'POST', `/v1${path}`, { body });
const get = async (path: string) => (await world.as('lead', 'GET', `/v1${path}`)).json;
const open = async (over = {}) => (await post('/tickets', aBody(over))).json.no;
const addRule = (name: string, on: string[], actions: object, conditions = {}) =>
  post('/ticket-rules', { name, on, actions, conditions });
const command = (workflowId, envelope) => world.flow.answer({ workflowId, envelope });
const runJobs = async (over = {}) => {
  const deps = { store: world.store, now, command, displayOf: async () => ({ locale: 'en' }), ...over };
  while ((await stepJobs('ticket-rule', deps, (job) => runRule(deps, job))) > 0);
};
const ruleEvents = async (no: string) =>
  (await get(`/tickets/${no}/timeline?limit=500`)).items.filter(({ actor }) => actor.id.startsWith('rule:'));
const actionsOn = async (no: string) =>
  (await ruleEvents(no)).map(({ actor, kind }) => `${actor.name} ${kind}`);

beforeAll(async () => {
  world = await openWorld();
  world.flow.answer = reducerFlow(world.store, now).answer;
});
afterEach(async () => {
  for (const { no, ...rule } of (await get('/ticket-rules')).items)
    await post(`/ticket-rules/${no}/replace`, { ...rule, active: false, reason: 'tested' });
});
afterAll(() => world.close());

test('only a matching ticket of the rule’s vendor gets a job, and a preview changes nothing', async () => {
  const conditions = { keywords: ['udi'], customers: ['acme'] };
  const past = await open({ title: 'ＵＤＩ 上传失败' });
  await addRule('UDI', ['opened'], { tags: ['udi'] }, conditions);
  await open();
  await open({ title: 'UDI', site: 'bohai-tianjin' });
  await world.as('otherLead', 'POST', '/v1/tickets', { body: aBody({ title: 'UDI' }) });
  expect((await post('/ticket-rules/preview', { conditions })).json).toEqual({
    examined: 3,
    items: [{ no: past, title: 'ＵＤＩ 上传失败' }],
  });
  expect(await world.store.jobs.lease(now(), 1, 9, 'ticket-rule')).toEqual([]);
});

test('a rule that crashes after each command completes without doubling, and leaves the clocks alone', async () => {
  await addRule(
    'Route',
    ['opened'],
    { assignee: 'li.wei', tags: ['udi'], notify: ['zhao.min'] },
    { unassigned: true },
  );
  const no = await open();
  const crashing = async (...args) => {
    await command(...args);
    throw new Error('crash');
  };
  for (let i = 0; i < 3; i += 1) {
    await expect(runJobs({ command: crashing })).rejects.toThrow('crash');
    world.clock.now += 31_000;
  }
  await runJobs();
  expect(await actionsOn(no)).toEqual(['Route assigned', 'Route tagged', 'Route note-added']);
  expect((await ruleEvents(no))[2].data.mentions).toEqual(['zhao.min']);
  expect((await get(`/tickets/${no}`)).clocks.map(({ state }) => state)).toEqual(['running', 'running']);
  expect((await world.as('acme', 'GET', `/v1/tickets/${no}/timeline`)).json.items).toHaveLength(1);
});

test('rules that trigger each other act once for each change', async () => {
  await addRule('A', ['opened', 'tagged', 'assigned'], { assignee: 'li.wei' }, { unassigned: true });
  await addRule('B', ['assigned', 'tagged'], { assignee: 'wang.fang', tags: ['b'], notify: ['li.wei'] });
  const no = await open();
  await runJobs();
  expect(await actionsOn(no)).toEqual(['A assigned', 'B assigned', 'B tagged', 'B note-added']);
});

test('the first rule assigns, unless a person was faster; a skipped action is explained', async () => {
  await addRule('First', ['opened'], { assignee: 'li.wei' });
  await addRule('Second', ['opened'], { assignee: 'wang.fang', tags: ['extra'] });
  const [free, taken] = [await open(), await open()];
  await post(`/tickets/${taken}/assign`, { assignee: 'zhao.min' });
  await post(`/tickets/${taken}/tag`, { add: Array.from({ length: 20 }, (_, i) => `t${i}`) });
  await runJobs();
  expect(await actionsOn(free)).toEqual(['First assigned', 'Second tagged']);
  expect(await ruleEvents(taken)).toMatchObject([{ data: { text: expect.stringMatching(/skipped.*20/) } }]);
});

test('rules stop after 100 actions on a ticket, and say so once', async () => {
  for (let i = 0; i < 13; i += 1) await addRule(`Echo ${i}`, ['tagged'], { notify: ['li.wei'] });
  const no = await open();
  for (let i = 0; i < 8; i += 1) await post(`/tickets/${no}/tag`, { add: [`t${i}`] });
  await runJobs();
  const events = await ruleEvents(no);
  expect(events).toHaveLength(101);
  expect(events[100].data.text).toContain('100 times');
});

test.each([{}, { hold: 'customer' }, { assignee: 'nobody' }, { notify: ['nobody'] }, { group: 'none' }])(
  'the actions %j are refused',
  async (actions) => {
    expect((await addRule('Invalid', ['opened'], actions)).status).toBe(422);
  },
);

test('a new rule reads the message and whole words; an older one keeps its matching when it is saved again', async () => {
  const rule = {
    on: ['message-received'],
    actions: { notify: ['li.wei'] },
    conditions: { keywords: ['不良事件', 'MES'] },
  };
  await post('/ticket-rules', { ...rule, name: 'New' });
  const old = await world.store.ticketRules.create(world.scopeOf('lead'), {
    ...rule,
    name: 'Old',
    subject: 'ticket',
    wholeWords: false,
    active: true,
    openedAt: now(),
  });
  await post(`/ticket-rules/${old.no}/replace`, { ...rule, name: 'Old', reason: 'saved again' });
  for (const [title, text, fired] of [
    ['标签', '医院反馈了一起不良事件', 'New'],
    ['不良事件', '好的谢谢', 'Old'],
    ['Error message', 'The message comes three times', 'Old'],
    ['标签', '是ｍｅｓ接口', 'New'],
  ]) {
    const no = await open({ title, description: '见标题' });
    await world.as('acme', 'POST', `/v1/tickets/${no}/messages`, { body: { text } });
    await runJobs();
    expect(await actionsOn(no), text).toEqual([`${fired} note-added`]);
  }
  expect((await post('/ticket-rules/preview', rule)).json.items.map(({ title }) => title)).toEqual([
    '标签',
    '标签',
  ]);
});

test('a rule acts when its tag or value is set, and renaming that choice names the rule', async () => {
  const type = (choice) => ({
    name: '追溯',
    type: 'incident',
    fields: [{ label: 'lot' }, { label: 'stage', kind: 'choice', choices: [choice] }],
  });
  const { no: requestType } = (await post('/request-types', type('入库'))).json;
  const { json } = await addRule(
    'Stage',
    ['fields-changed'],
    { notify: ['li.wei'] },
    { field: { key: 'stage', text: '入库' } },
  );
  await addRule('Tag', ['tagged'], { notify: ['li.wei'] }, { tags: ['vip'] });
  const no = await open();
  for (const fields of [{ stage: '入库' }, { lot: '7' }])
    await post(`/tickets/${no}/set-fields`, { requestType, fields });
  for (const tag of ['vip', 'other']) await post(`/tickets/${no}/tag`, { add: [tag] });
  await runJobs();
  expect((await actionsOn(no)).sort()).toEqual(['Stage note-added', 'Tag note-added']);
  const rename = async (choice) =>
    (await post(`/request-types/${requestType}/replace`, { ...type(choice), reason: 'renamed' })).json
      .warnings;
  expect(await rename('收货')).toEqual([{ rule: json.no, name: 'Stage', field: 'stage', value: '入库' }]);
  expect(await rename('入库')).toBeUndefined();
});

test('the 51st enabled rule is refused with the limit', async () => {
  for (let i = 0; i < 50; i += 1) await addRule(`Rule ${i}`, ['opened'], { tags: ['many'] });
  const { status, json } = await addRule('One more', ['opened'], { tags: ['many'] });
  expect(status).toBe(422);
  expect(json.errors).toMatchObject([{ code: 'tooMany', message: expect.stringContaining('50') }]);
});
