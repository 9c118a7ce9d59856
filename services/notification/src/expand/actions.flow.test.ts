/** One action is one plan: its preview, its effects and its mail. */
import { afterAll, beforeEach, expect, test } from 'vitest';
import { openMailDesk } from '../testing/mail-desk.ts';

const desk = await openMailDesk();
const { world, li, wang, acme } = desk;
afterAll(() => world.close());

const requester = { name: '王芳', email: 'wang.fang@acme.example' };
const mailEveryStep = (isOn) =>
  world.store.identity.vendors.changeSettings(world.scopeOf('administrator'), {
    mailEveryStep: isOn,
    subscribeContacts: false,
    reason: 'test',
  });
beforeEach(() => mailEveryStep(false));

const open = async (more = {}) => {
  const no = await acme.open({ requester, impact: 'user', urgency: 'normal', ...more });
  await desk.mails();
  return no;
};
const stepsOf = (steps) => Object.entries(steps).map(([command, body]) => ({ command, body }));
const preview = async (no, steps) =>
  (await li.post(`/tickets/${no}/actions/preview`, { steps: stepsOf(steps) })).json;
const act = async (no, steps, planId, key) =>
  (await li.post(`/tickets/${no}/actions`, { steps: stepsOf(steps), planId }, key)).json;
const letters = async (address = requester.email) =>
  (await desk.mails()).filter(({ to }) => to === address).map(({ text }) => text);

test.each([true, false])('a question and a whole fix send one letter each (every step: %s)', async (isOn) => {
  await mailEveryStep(isOn);
  const no = await open();
  const asked = await act(no, { reply: { text: 'Which lot?', outcome: 'wait' } });
  expect(asked).toMatchObject({ state: 'waiting', assignee: 'li.wei' });
  expect(await letters()).toEqual([expect.stringMatching(/^Which lot\?\n[\s\S]*\/hooks\/ticket\//)]);

  const summary = 'Restored the label template';
  const fixed = await act(no, { fix: { class: 'configuration', summary } });
  expect(fixed).toMatchObject({
    state: 'verifying',
    plan: { plan: summary, nextSteps: [] },
    fix: { checks: [] },
  });
  const [letter, ...more] = await letters();
  expect([letter.split(summary).length - 1, more]).toEqual([1, []]);

  expect((await act(no, { reply: { text: 'Please print one', outcome: 'wait' } })).turn).toBe('customer');
  expect(await letters()).toHaveLength(1);
  expect((await acme.post(`/tickets/${no}/messages`, { text: 'It works' })).json.state).toBe('verifying');
});

test('a refused step leaves nothing of the steps before it', async () => {
  const no = await open();
  expect((await act(no, { reply: { text: 'Done' }, close: {} })).code).toBe('ticket.illegalTransition');
  expect((await act(no, { reply: { text: 'Done' }, merge: { into: await open() } })).status).toBe(422);
  expect([(await desk.ticket(no)).seq, await letters()]).toEqual([1, []]);
});

test('a new reader refuses a planned action, a tag does not, and a second press repeats nothing', async () => {
  const no = await open();
  const steps = { reply: { text: 'Use Export', outcome: 'resolve' } };
  const { id } = await preview(no, steps);
  await acme.post(`/tickets/${no}/cc`, { add: ['outsider@example.org'] });
  const { code, plan } = await act(no, steps, id, 'press-twice');
  expect(code).toBe('ticket.planChanged');
  expect(plan.readers.map(({ address }) => address)).toEqual([requester.email, 'outsider@example.org']);
  expect(await letters()).toEqual([]);

  await wang.post(`/tickets/${no}/tag`, { add: ['faq'] });
  const first = await act(no, steps, plan.id, 'press-twice');
  expect(await act(no, steps, plan.id, 'press-twice')).toMatchObject({ state: 'resolved', seq: first.seq });
  expect(await letters()).toHaveLength(1);
});

test('the plan of a merge shows the new level and deadline, and its reader gets one letter', async () => {
  await mailEveryStep(true);
  const [into, no] = [await open(), await open({ impact: 'site', urgency: 'critical' })];
  const { id, tickets } = await preview(no, { merge: { into } });
  expect(tickets[1]).toMatchObject({ no: into, changes: [{ field: 'level', from: 'P3', to: 'P1' }] });
  expect((await desk.ticket(into)).level).toBe('P3');
  await act(no, { merge: { into } }, id);
  const due = ({ clocks }) => Date.parse(clocks.find(({ name }) => name === 'response').dueAt);
  expect(due(await desk.ticket(into))).toBe(due(tickets[1]));
  expect(await letters()).toHaveLength(1);
});

test('a poor rating reaches the lead with its complaint', async () => {
  const no = await open();
  await desk.hire('zhou');
  await act(no, { assign: { assignee: 'zhou' }, reply: { text: 'Use Export', outcome: 'resolve' } });
  await desk.mails();
  await acme.post(`/tickets/${no}/accept`, { rating: 2, note: 'Far too slow' });
  const text = expect.stringMatching(/2[\s\S]*Far too slow/);
  const mails = Object.fromEntries((await desk.mails()).map((mail) => [mail.to, mail.text]));
  expect(mails).toEqual({ 'li.wei@vendor.example': text, 'zhou@vendor.example': text });
});

test('an address that staff removed stays out of CC until they add it again', async () => {
  const outsider = 'outsider@example.org';
  const headers = { Cc: outsider };
  const { ticket: no } = await desk.send({ headers });
  const receipt = (await desk.mails()).find(({ notice }) => notice.audience === 'requester');
  expect((await desk.ticket(no)).cc).toEqual([outsider]);
  await li.post(`/tickets/${no}/cc`, { remove: [outsider] });
  expect((await desk.answer(receipt, 'Any news?', headers)).outcome).toBe('appended');
  expect((await acme.post(`/tickets/${no}/cc`, { add: [outsider] })).status).toBe(422);
  await act(no, { reply: { text: 'Not yet' } });
  expect(await letters(outsider)).toEqual([]);
  await act(no, { cc: { add: [outsider] }, reply: { text: 'Now' } });
  expect(await letters(outsider)).toHaveLength(1);
});

test('a letter that is still queued when its ticket is refiled does not reach the wrong customer', async () => {
  const no = await open();
  await act(no, { reply: { text: 'Your salary is corrected' } });
  const {
    items: [site],
  } = await world.store.registers.list(world.scopeOf('lead'), 'sites', {
    limit: 1,
    where: { customer: 'bohai' },
  });
  const body = { site: site.id, module: site.modules[0], requester: { name: '赵强' }, messages: [1] };
  expect((await li.post(`/tickets/${no}/refile`, body)).status).toBeLessThan(300);
  expect(await letters()).toEqual([]);
});
