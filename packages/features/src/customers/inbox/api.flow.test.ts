import { aMigration } from '@perennial/testkit/flow/a-migration';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { day, openLearners } from '../../testing/learners.ts';
import { storedTicket } from '../../testing/stored-ticket.ts';
import { stepYear } from '../contract-year/actions/step.ts';

let t: Awaited<ReturnType<typeof openLearners>>;
beforeAll(async () => {
  t = await openLearners();
  await t.person('pam', 'project-manager');
});
afterAll(() => t.close());

const itemsOf = async (as, query = '') => (await t.get(as, `inbox?${query}`)).json.items;
const about = async (as, no, query?) => (await itemsOf(as, query)).filter((item) => item.no === no);
/** The actions on a record, by person. */
const whoMust = async (no) => {
  const found = {};
  for (const as of ['ann', 'mei', 'lei', 'qiu', 'pam', 'owen', 'ada', 'bo']) {
    const actions = (await about(as, no)).map(({ action }) => action);
    if (actions.length > 0) found[as] = actions.join();
  }
  return found;
};
const inDays = (days) => new Date(t.clock.now + days * day).toISOString();

test('a ticket is listed for those who must act on it next', async () => {
  const { no, write, clocks } = await storedTicket(t, 'P2');
  expect(await whoMust(no)).toEqual({ ann: 'take', mei: 'take', lei: 'take' });
  await write({ assignee: 'ann' });
  expect(await whoMust(no)).toEqual({ ann: 'handle' });
  expect(Date.parse((await about('ann', no))[0].dueAt)).toBe(Math.min(...clocks.map(({ dueAt }) => dueAt)));
  await write({ state: 'approving', pendingApproval: { attempt: 1, since: 0, role: 'lead' } });
  expect(await whoMust(no)).toEqual({ lei: 'approve' });
  const paused = clocks.map((clock) => ({ ...clock, state: 'paused', dueAt: null }));
  await write({ state: 'waiting', hold: { on: 'customer' }, clocks: paused });
  expect(await whoMust(no)).toEqual({ owen: 'reply', ada: 'reply' });
  await write({ state: 'resolved' });
  expect(await whoMust(no)).toEqual({ owen: 'confirm', ada: 'confirm' });
  expect(await about('lei', no, 'view=team')).toEqual([]);
  expect(await about('lei', no, 'view=open&customer=acme')).toMatchObject([{ isForCustomer: true }]);
  await write({ unreadSince: t.clock.now });
  expect(await whoMust(no)).toMatchObject({ ann: 'reply' });
  await write({ state: 'closed' });
  expect(await whoMust(no)).toEqual({});
});

test('a ticket waits for its own requester, and for colleagues only once the requester has left', async () => {
  const { no, write } = await storedTicket(t, 'P3', {
    state: 'resolved',
    requester: { name: '欧文', email: 'Owen@acme.example' },
  });
  expect(await whoMust(no)).toEqual({ owen: 'confirm' });
  await write({ state: 'waiting', hold: { on: 'customer' }, clocks: [] });
  expect(await whoMust(no)).toEqual({ owen: 'reply' });

  await t.person('left', 'customer', 'acme');
  await write({ requester: { name: 'Left', email: 'left@acme.example' } });
  expect(await whoMust(no)).toEqual({});
  await t.store.identity.activation.deactivate(t.system, 'left', 'left');
  expect(await whoMust(no)).toEqual({
    owen: 'reply',
    ada: 'reply',
    ann: 'contact',
    lei: 'contact',
    mei: 'contact',
  });
  await write({ state: 'closed' });
});

test('staff must call about an alert without an address only if they wait for an answer', async () => {
  const { no, write } = await storedTicket(t, 'P3', {
    type: 'alert',
    state: 'resolved',
    requester: { name: 'Monitoring' },
  });
  expect(await whoMust(no)).not.toHaveProperty('ann');
  await write({ state: 'waiting', hold: { on: 'customer' }, clocks: [] });
  expect(await whoMust(no)).toMatchObject({ ann: 'contact' });
  await write({ state: 'closed' });
});

test('the ticket of somebody who has left returns to everybody who may handle it', async () => {
  await t.person('gone', 'agent');
  const { no, write } = await storedTicket(t, 'P3', { assignee: 'gone' });
  expect(await whoMust(no)).toEqual({});
  await t.store.identity.activation.deactivate(t.system, 'gone', 'left');
  expect(Object.keys(await whoMust(no))).toEqual(['ann', 'mei', 'lei']);
  await write({ state: 'closed' });
});

test('a mention stays until it is answered or dismissed, and never reaches a customer', async () => {
  const { no, write } = await storedTicket(t, 'P3', { assignee: 'ann' });
  const note = (id, mentions?) =>
    write(
      {},
      {
        kind: 'note-added',
        visibility: 'internal',
        actor: { id, kind: 'person', role: 'engineer' },
        data: { text: '请看\n批号', ...(mentions && { mentions }) },
      },
    );
  await note('ann', ['pam', 'mei', 'ada']);
  expect(await whoMust(no)).toEqual({ ann: 'handle', mei: 'read', pam: 'read' });
  await note('mei');
  const [{ key, title }] = await about('pam', no);
  expect(title).toBe('请看 批号');
  await t.create('pam', 'inbox/dismiss', { key });
  expect(await whoMust(no)).toEqual({ ann: 'handle' });
  await note('ann', ['pam']);
  expect(await about('pam', no)).toHaveLength(1);
  expect((await t.post('ann', 'inbox/dismiss', { key: (await about('ann', no))[0].key })).status).toBe(422);
});

test('a session is listed for its trainer and its attendees', async () => {
  await t.create('ann', 'courses', {
    id: 'count',
    title: '盘点',
    audience: { customers: ['acme'], roles: ['business-user'] },
  });
  const { no } = await t.create('ann', 'training-sessions', {
    course: 'count',
    customer: 'acme',
    trainer: 'pam',
    attendees: ['ada'],
    startsAt: inDays(1),
  });
  expect(await whoMust(no)).toEqual({ pam: 'teach', ada: 'attend' });
  expect(await whoMust('count')).toEqual({ ada: 'learn' });
  expect(await about('qiu', no, 'view=team')).toMatchObject([{ owner: 'pam', title: '盘点' }]);
});

test('reviews, estimates, signatures and follow-ups reach those who may do them', async () => {
  const article = await t.create('ann', 'articles', { title: '导出盘点表', body: '点击导出' });
  await t.create('ann', `articles/${article.no}/submit`, { rev: 1 });
  expect(await whoMust(article.no)).toEqual({ lei: 'review', qiu: 'review' });
  const wish = await t.create('ada', 'customizations', {
    site: 'acme-shanghai',
    title: '标签',
    description: '加效期',
  });
  expect(await whoMust(wish.no)).toEqual({
    ann: 'estimate',
    mei: 'estimate',
    lei: 'estimate',
    pam: 'estimate',
  });

  const document = await t.draft();
  const { revisions } = await t.create('ann', `documents/${document}/submit`);
  expect(await whoMust(revisions[0].waitsFor)).toEqual({ lei: 'sign' });

  const survey = await t.create('lei', 'surveys', { contract: 'acme-2026' });
  await t.create('ada', `surveys/${survey.no}/answer`, { scores: { overall: 1 } });
  await t.sweep();
  expect(await whoMust(survey.no)).toEqual({ owen: 'answer' });
  expect(await whoMust('A-1001')).toEqual({ lei: 'complete' });
});

test('a blocked run comes first for everybody who can operate it', async () => {
  const opened = aMigration({}, t.clock.now);
  await t.store.migrations.open(t.system, { ...opened, record: { ...opened.record, state: 'blocked' } });
  expect(await whoMust('M-1001')).toEqual({ ann: 'unblock', mei: 'unblock', lei: 'unblock' });
  expect((await itemsOf('ann'))[0]).toMatchObject({ no: 'M-1001', urgency: 'urgent' });
});

test('a snooze is personal, changes no clock, and ends before the deadline', async () => {
  const { no, clocks } = await storedTicket(t, 'P3');
  const [{ key, dueAt }] = await about('ann', no);
  for (const days of [-1, 31])
    expect((await t.post('ann', 'inbox/snooze', { key, until: inDays(days) })).status).toBe(422);
  expect((await t.post('pam', 'inbox/snooze', { key, until: inDays(1) })).status).toBe(404);
  await t.create('ann', 'inbox/snooze', { key, until: inDays(30) });
  await t.create('lei', 'inbox/snooze', { key, until: inDays(30) });
  expect(await whoMust(no)).toEqual({ mei: 'take' });
  for (const view of ['team', 'snoozed'])
    expect(await about('ann', no, `view=${view}`)).toMatchObject([{ dueAt }]);
  expect((await t.store.tickets.get(t.system, no)).record.clocks).toEqual(clocks);
  await t.create('lei', 'inbox/snooze', { key, until: null });
  expect(await whoMust(no)).toEqual({ mei: 'take', lei: 'take' });
  t.clock.now = Date.parse(dueAt) - 10 * 60_000;
  expect(await about('ann', no)).toMatchObject([{ urgency: 'urgent' }]);
});

test('a customer’s message wakes a snoozed ticket', async () => {
  const { no, write, description } = await storedTicket(t, 'P3', { assignee: 'ann', clocks: [] });
  const post = (kind, text, visibility = 'public') =>
    write({}, { kind, visibility, data: { text }, actor: { id: 'mei', kind: 'person', role: 'agent' } });
  expect(await about('ann', no)).toMatchObject([{ turn: 'reply', lastMessage: { text: description } }]);
  await post('update-posted', '正在排查');
  expect(await about('ann', no)).toMatchObject([{ turn: 'staff', action: 'handle' }]);
  for (const text of ['情况变严重了', '请马上回电话']) {
    await t.create('ann', 'inbox/snooze', { key: (await about('ann', no))[0].key, until: inDays(1) });
    await post('note-added', '内部', 'internal');
    expect(await about('ann', no)).toEqual([]);
    await post('message-received', text);
    await post('note-added', '内部', 'internal');
    expect(await about('ann', no)).toMatchObject([
      { turn: 'reply', action: 'reply', lastMessage: { from: 'customer', text } },
    ]);
  }
});

test('an obligation has a named owner, and links to its prefilled form when its date is near', async () => {
  const { version: _, ...contract } = await t.store.contracts.get(t.system, 'acme-2026');
  const obligations = { schedule: { 'version-plan': { dates: ['2026-03-01'] } } };
  await t.store.contracts.put(t.system, { ...contract, counterparts: [], obligations }, { reason: 'test' });
  await stepYear(
    { store: t.store, now: () => t.clock.now, consoleUrl: '' },
    { tenant: 'north', id: 'acme-2026.2026' },
  );
  expect(await about('lei', 'acme-2026.2026', 'view=team')).toEqual([]);
  const [item] = await about('lei', 'acme-2026.2026', 'view=team&days=60');
  expect(item).toMatchObject({
    dueOn: '2026-03-01',
    link: '/upgrades?tab=versions&start=version-plan&forCustomer=acme&forContract=acme-2026',
  });
  expect((await t.store.registers.get(t.system, 'people', item.owner)).roles).toContain('lead');
  const { services } = (await t.get('owen', 'contract-years/acme-2026.2026')).json;
  expect(new Set(services.flatMap((one) => one.obligations.map(({ owner }) => owner)))).toEqual(
    new Set([item.owner]),
  );

  // The years are cached, but a change shows in the next response.
  await t.store.contractYears.update(t.system, 'acme-2026.2026', (year) => ({
    action: 'updated',
    record: { ...year, obligations: year.obligations.map((one) => ({ ...one, owner: 'ann' })) },
  }));
  expect(await about('lei', 'acme-2026.2026', 'view=team&days=60')).toMatchObject([{ owner: 'ann' }]);
});

test('a customer has no team view, and cannot ask for another customer', async () => {
  for (const view of ['team', 'open']) expect((await t.get('owen', `inbox?view=${view}`)).status).toBe(403);
  expect(await itemsOf('bo', 'customer=acme')).toEqual([]);
});
