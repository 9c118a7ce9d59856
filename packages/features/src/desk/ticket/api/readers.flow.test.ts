/** What a customer reads of tickets, and what the figures count. */
import { anApproval } from '@perennial/testkit/flow/an-approval';
import { afterAll, expect, test } from 'vitest';
import { measureHealth } from '../../../customers/customer/queries/health.ts';
import { sweepProblems } from '../../../prevention/problem/actions/sweep.ts';
import { openInbox } from '../../inbound/api/testing/inbox.ts';

const box = await openInbox();
const { world, li, acme, deps } = box;
const { store, clock } = world;
const lead = world.scopeOf('lead');
afterAll(() => world.close());

const minor = { impact: 'user', urgency: 'low' };
const give = async (by, no, name, body) => {
  clock.now += 1_000;
  const { status, json } = await by.post(`/tickets/${no}/${name}`, body);
  expect(status, JSON.stringify(json)).toBeLessThan(300);
  clock.now += 1_000;
  return json;
};
const read = async (by, ...paths) => {
  const all = await Promise.all(paths.map((path) => by.get(path)));
  expect(all.map(({ status }) => status)).toEqual(paths.map(() => 200));
  return JSON.stringify(all.map(({ json }) => json));
};
const report = async () => {
  clock.now += 1_000;
  const contract = (await store.contracts.list(lead)).find(({ customer }) => customer === 'acme').id;
  return store.quarterlyReports.current(lead, {
    contract,
    period: new Date(clock.now).toISOString().slice(0, 7),
  });
};
const requestSession = (no) =>
  give(li, no, 'remote-sessions', { tool: 'ToDesk', purpose: 'Look at the payslip' });
const archive = async (no) => {
  const { record } = await store.tickets.get(lead, no);
  await store.tickets.flush({
    workflowId: `ticket/north/${no}`,
    runId: 'run',
    record,
    events: [],
    archive: true,
  });
};

test('a customer reads no reason or note of staff, and still their own', async () => {
  const no = await li.open({ ...minor, type: 'question', level: 'P2', levelReason: 'pushy' });
  const iso = (offset = 0) => new Date(clock.now + offset).toISOString();
  await give(li, no, 'priority', { level: 'P3', reason: 'pushy' });
  await give(li, no, 'correct', { title: 'Labels', reason: 'pushy' });
  await give(li, no, 'log-work', { from: iso(-1_000), to: iso(), note: 'pushy' });
  await give(li, no, 'answer', { text: 'Use template 7' });
  await give(acme, no, 'reopen', { reason: 'still blank' });
  await give(li, no, 'hold', { on: 'customer', reason: 'pushy' });
  await give(li, no, 'resume', { note: 'pushy' });
  await give(li, no, 'hold', { on: 'customer', reason: 'pushy' });
  const own = ['', '/timeline', '/clocks', `/clocks?asOf=${iso()}`, '/explain'].map(
    (path) => `/tickets/${no}${path}`,
  );
  for (const path of [...own, '/tickets', '/search?q=pushy']) {
    expect(await read(li, path), path).toContain('pushy');
    expect(await read(acme, path), path).not.toContain('pushy');
  }
  expect(JSON.stringify(await give(acme, no, 'messages', { text: 'Here' }))).not.toContain('pushy');
  await give(li, no, 'cancel', { reason: 'pushy' });
  expect(await read(acme, ...own)).not.toContain('pushy');
  expect(await read(acme, ...own)).toContain('still blank');
});

test('the wrong customer finds no trace of a refiled ticket, open or archived', async () => {
  const no = await li.open({ title: 'Salary is wrong', impact: 'site', urgency: 'critical' });
  await li.open(minor);
  await sweepProblems(deps);
  const problems = async () =>
    (await store.problems.list(lead)).items.flatMap(({ incidents }) => incidents.map((one) => one.no));
  expect(await problems()).toContain(no);
  const site = (await store.registers.list(lead, 'sites', { limit: 9 })).items.find(
    ({ customer }) => customer === 'bohai',
  ).id;
  await requestSession(no);
  const approval = anApproval({ tenant: 'north', customer: 'acme', subject: { type: 'ticket', id: no } });
  await store.approvals.request(lead, approval, { workflowIdOf: (id) => `approval/north/${id}` });
  const owner = { ...lead, customer: 'acme', actor: { id: 'ma', kind: 'customer', role: 'customer-owner' } };
  const approvals = async () => (await store.approvals.list(owner, { limit: 9 })).items;
  const inInbox = () => store.inboxReads.approvals({ scope: owner });
  expect([await approvals(), await inInbox()]).toMatchObject([{ length: 1 }, { length: 1 }]);
  expect(await read(acme, '/remote-sessions')).toContain(no);
  await give(li, no, 'refile', { site, requester: { name: '赵强' }, messages: [1] });
  for (const step of [() => sweepProblems(deps), () => archive(no)]) {
    await step();
    expect((await acme.get(`/tickets/${no}`)).status).toBe(404);
    expect(await read(acme, '/tickets', '/search?q=salary', '/remote-sessions', '/inbox')).not.toContain(no);
    expect(
      JSON.stringify([await report(), await problems(), await approvals(), await inInbox()]),
    ).not.toContain(no);
    expect(await read(li, '/search?q=salary')).toContain(no);
  }
});

test("a refiled ticket's fix is not the last change of the wrong customer's site", async () => {
  const no = await li.open(minor);
  await give(li, no, 'actions', {
    steps: [{ command: 'fix', body: { class: 'data', summary: 'Raised the salary' } }],
  });
  const later = await li.open(minor);
  expect(await read(acme, `/tickets/${later}`)).toContain('Raised the salary');
  await give(li, no, 'refile', { site: 'bohai-tianjin', requester: { name: '赵强' }, messages: [1] });
  expect(await read(acme, `/tickets/${later}`, '/tickets')).not.toContain('Raised the salary');
});

test('within one customer, only the replacement counts, and it is drawn for review', async () => {
  const no = await li.open(minor);
  await requestSession(no);
  const next = await give(li, no, 'refile', {
    site: (await li.get(`/tickets/${no}`)).json.site,
    reportedAt: new Date(clock.now - 500).toISOString(),
    messages: [1],
  });
  expect(await read(acme, '/remote-sessions')).toContain(no);
  const made = await report();
  expect(JSON.stringify(made)).not.toContain(no);
  expect(made.oversight.tickets.at(-1)).toMatchObject({ ticket: next.no, marks: [{ kind: 'refiled' }] });
});

test('the customer’s page and the report count the same scores, and none that staff entered', async () => {
  for (const [by, rating] of [
    [li, 5],
    [acme, 2],
  ]) {
    const no = await li.open({ ...minor, type: 'question' });
    await give(li, no, 'answer', { text: 'Use template 7' });
    expect((await give(by, no, 'accept', { rating })).acceptedByStaff).toBe(by === li || undefined);
  }
  const { figures, answered } = await report();
  expect(answered).toBe(2);
  expect(figures.find(({ metric }) => metric === 'satisfaction').of).toEqual({ part: 0, whole: 1 });
  const { signals } = (await measureHealth(store, lead, clock.now)).find(({ id }) => id === 'acme');
  expect(signals.satisfaction).toMatchObject({ value: 2, count: 1, satisfiedPct: 0 });
});

test('an unknown module has its own row and filter until it is corrected', async () => {
  const open = () =>
    li.open({ ...minor, title: 'It is wrong', description: 'Since this morning.', unknown: ['module'] });
  const [first, second] = [await open(), await open()];
  await archive(second);
  const unknown = async () => (await report()).faults.byModule.find(({ key }) => key === '?').count;
  const listed = async (module) =>
    (await li.get(`/tickets?module=${module}`)).json.items.map(({ no }) => no).filter((no) => no >= first);
  expect([await unknown(), await listed('%3F'), await listed('inventory')]).toEqual([2, [second, first], []]);
  expect((await report()).names['module/?'].zh).toBe('模块待确认');
  await give(li, first, 'correct', { module: 'inventory' });
  expect([await unknown(), await listed('inventory')]).toEqual([1, [first]]);
});

const zhao = { name: '赵强', email: 'zhao@bohai.example' };
const toBohai = { site: 'bohai-tianjin', requester: zhao, messages: [1] };

test('refiling takes the duplicates along, and leaves them in nothing that is filtered by the wrong customer', async () => {
  const { bohai } = box;
  const kept = await li.open({ ...minor, title: 'Freight table' });
  const duplicate = await li.open({ ...minor, title: 'Freight of Tianjin', requester: zhao });
  const stranger = await li.open({ ...minor, title: 'Freight of Shanghai' });
  await give(li, stranger, 'merge', { into: duplicate });
  await give(li, duplicate, 'merge', { into: kept });
  const { no } = await give(li, kept, 'refile', toBohai);
  const moved = await read(bohai, `/tickets/${no}/timeline`);
  expect(moved).toContain('Freight of Tianjin');
  expect(moved).not.toContain('Freight of Shanghai');
  expect(await read(li, `/tickets/${no}/timeline`)).toContain('Freight of Shanghai');
  const manager = await box.person('zhao.min', 'lead');
  for (const step of [() => {}, () => Promise.all([kept, duplicate, stranger].map(archive))]) {
    await step();
    for (const one of [duplicate, stranger]) expect((await acme.get(`/tickets/${one}`)).status).toBe(404);
    expect(await read(acme, '/tickets', '/search?q=freight')).not.toContain('Freight');
    expect(
      await read(li, '/tickets?customer=acme', '/tickets?site=acme-shanghai', '/customers/acme'),
    ).not.toContain('Freight');
    const table = await manager.get('/ticket-export/table?customer=acme&state=cancelled');
    expect([table.status, table.text.includes('Freight')]).toEqual([200, false]);
    expect(await read(li, '/tickets')).toContain('Freight of Shanghai');
  }
});

test.each(['resolved', 'closed'])('a %s ticket is refiled with the time of its answer', async (state) => {
  const old = await li.open({ ...minor, type: 'question' });
  const answered = await give(li, old, 'answer', { text: 'Ask Acme' });
  if (state === 'closed') await give(li, old, 'close', {});
  const ticket = await give(li, old, 'refile', toBohai);
  expect(ticket).toMatchObject({
    state: 'resolved',
    milestones: { resolvedAt: answered.milestones.resolvedAt },
  });
  expect(await read(box.bohai, `/tickets/${ticket.no}/timeline`)).not.toContain('Ask Acme');
  expect((await acme.get(`/tickets/${old}`)).status).toBe(404);
});

test('the contact of a site reads its tickets, and those that name them', async () => {
  const lin = { name: 'Lin', email: 'lin@acme.example' };
  await box.put('sites', { id: 'acme-wuxi', name: 'Wuxi', customer: 'acme', contacts: [lin] });
  const [clerk] = await store.identity.clerks.find('north', lin.email);
  const headers = { authorization: `Bearer ${await store.identity.sessions.openForClerk(clerk, 'test')}` };
  const get = (path) => world.as(undefined, 'GET', `/v1${path}`, { headers });
  const open = (more) => li.open({ ...minor, title: 'Scanner', ...more });
  const own = [
    await open({ site: 'acme-wuxi' }),
    await open({ requester: { ...lin, email: 'Lin@acme.example' } }),
  ];
  const [copied, other] = [await open(), await open()];
  await give(li, copied, 'cc', { add: [lin.email] });
  const listed = async (path) => (await get(path)).json.items.map(({ no }) => no).sort();
  for (const step of [() => {}, () => Promise.all([...own, copied, other].map(archive))]) {
    await step();
    expect(await listed('/tickets')).toEqual([...own, copied]);
    expect(await listed('/search?q=scanner')).toEqual([...own, copied]);
    expect([(await get(`/tickets/${copied}`)).status, (await get(`/tickets/${other}`)).status]).toEqual([
      200, 404,
    ]);
  }
  await box.put('customers', { id: 'acme', name: 'Acme', contacts: [lin] });
  expect((await get(`/tickets/${other}`)).status).toBe(200);
});
