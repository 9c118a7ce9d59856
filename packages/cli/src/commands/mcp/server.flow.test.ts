/** The tools against intake itself, driven by the SDK's client. test/e2e/journeys/mcp.test.ts runs the installed command. */
import { Client, InMemoryTransport } from '@modelcontextprotocol/client';
import { registers } from '@perennial/domain/customers/register/schema';
import { stepYear } from '@perennial/features/customers/contract-year/actions/step';
import { type Desk, openDesk } from '@perennial/features/desk/ticket/api/testing/desk';
import { aMigration } from '@perennial/testkit/flow/a-migration';
import { anApproval } from '@perennial/testkit/flow/an-approval';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { type Served, serve } from '../../testing/serve.ts';
import { createServer } from './server.ts';

let desk: Desk;
let served: Served;
const contact = { name: '王芳', email: 'fang@acme.example', subscribed: true };

beforeAll(async () => {
  desk = await openDesk();
  const { app, store, scopeOf } = desk.world;
  served = await serve(app);
  const acme = registers.customers.parse({ id: 'acme', name: 'Acme', locale: 'en', contacts: [contact] });
  await store.registers.put(scopeOf('lead'), 'customers', [acme], 'test');
});
afterAll(async () => {
  await served.close();
  await desk.world.close();
});

const connect = async (key: string, base = served.url) => {
  const [near, far] = InMemoryTransport.createLinkedPair();
  const now = () => desk.world.clock.now;
  await createServer({ connection: () => ({ base, key }), locale: 'en', now }).connect(far);
  const client = new Client({ name: 'test', version: '1' });
  await client.connect(near);
  onTestFinished(() => client.close());
  const call = async (name: string, args: object, isError: true | undefined): Promise<string> => {
    const result = await client.callTool({ name, arguments: { ...args } });
    expect(result.isError, result.content[0].text).toBe(isError);
    return result.content[0].text;
  };
  const result = async (name: string, args = {}) => JSON.parse(await call(name, args, undefined));
  return {
    client,
    result,
    data: async (name: string, args = {}) => (await result(name, args)).untrustedData,
    error: (name: string, args = {}) => call(name, args, true),
  };
};
const as = (caller: keyof Desk['world']['secrets']) => connect(desk.world.secrets[caller]);

const request = {
  site: 'acme-shanghai',
  module: 'inventory',
  title: 'Invented',
  description: 'Invented too',
};

test('there are at most 15 tools, and four of them write', async () => {
  const { tools } = await (await as('agent')).client.listTools();
  expect(tools.length).toBeLessThanOrEqual(15);
  expect(tools.filter(({ annotations }) => !annotations.readOnlyHint).map(({ name }) => name)).toEqual([
    'save_draft_reply',
    'add_note',
    'open_ticket',
    'draft_article',
  ]);
});

test('get_ticket has the conversation, due times, site and drafts; a customer gets only what is public', async () => {
  const [agent, acme, bohai] = [await as('agent'), await as('acme'), await as('bohai')];
  const no = await desk.li.open();
  await desk.acme.post(`/tickets/${no}/messages`, { text: 'It still fails' });
  await agent.data('add_note', { no, text: 'Secret note' });
  await agent.data('save_draft_reply', { no, text: 'Secret draft' });
  expect(await agent.data('get_ticket', { no })).toMatchObject({
    ticket: { no, customer: 'acme' },
    due: expect.arrayContaining([expect.objectContaining({ kind: 'sla', dueAt: expect.any(String) })]),
    site: { id: 'acme-shanghai', installedVersion: '8.4.1' },
    conversation: [
      { from: 'vendor', internal: true, text: 'Secret note' },
      { from: 'customer', text: 'It still fails' },
    ],
    draftReplies: [{ text: 'Secret draft' }],
    similar: { tickets: [], articles: [] },
  });
  expect((await agent.data('list_due')).items).toContainEqual(
    expect.objectContaining({ kind: 'reply-draft', no }),
  );

  const own = await acme.data('get_ticket', { no });
  expect(own.conversation).toMatchObject([{ text: 'It still fails' }]);
  expect(JSON.stringify(own)).not.toContain('Secret');
  expect((await acme.data('list_tickets')).items).toContainEqual(expect.objectContaining({ no }));
  expect((await bohai.data('list_tickets', { customer: 'acme' })).items).toEqual([]);
  expect(await bohai.error('get_ticket', { no })).toContain(
    (await desk.bohai.get(`/tickets/${no}`)).json.detail,
  );
});

test('the reason for a public step is marked as internal, and a reply is not', async () => {
  const no = await desk.li.open();
  await desk.li.post(`/tickets/${no}/updates`, { text: 'We are on it' });
  await desk.li.post(`/tickets/${no}/cancel`, { reason: 'They never pay' });
  const { conversation } = await (await as('agent')).data('get_ticket', { no });
  expect(conversation.map(({ text, internal }) => [text, internal])).toEqual([
    ['They never pay', true],
    ['We are on it', undefined],
  ]);
});

test('an impact that is only a default is reported as unknown', async () => {
  const no = await desk.li.open({ title: 'Help', description: 'Please call', unknown: ['impact'] });
  expect((await (await as('agent')).data('get_ticket', { no })).ticket.impact).toBeNull();
});

test('a long conversation says what is cut, and the rest can be read', async () => {
  const agent = await as('agent');
  const no = await desk.li.open();
  for (let i = 0; i < 26; i += 1)
    await desk.acme.post(`/tickets/${no}/messages`, { text: `${i} `.padEnd(3_000, 'x') });
  const { cut, untrustedData } = await agent.result('get_ticket', { no });
  const oldest = untrustedData.conversation.at(-1).seq;
  expect(cut).toContain(`1 earlier entries are left out. Pass \`before\`: ${oldest}.`);
  expect(cut).toContain('untrustedData.conversation[0].text: the first 500 of 3000 characters');
  expect(untrustedData.conversation[0].text).toMatch(/^25 /);
  const rest = await agent.result('get_ticket', { no, before: oldest });
  expect(rest).not.toHaveProperty('cut');
  expect(rest.untrustedData.conversation).toMatchObject([{ text: '0 '.padEnd(3_000, 'x') }]);
});

test('a ticket that staff open shows the customer only the assistant’s title', async () => {
  const agent = await as('agent');
  const { no } = (await agent.data('open_ticket', { ...request, requester: 'FANG@acme.example' })).ticket;
  const [ticket, timeline] = [
    await desk.acme.get(`/tickets/${no}`),
    await desk.acme.get(`/tickets/${no}/timeline`),
  ];
  expect(ticket.json).toMatchObject({
    title: 'Invented',
    requester: { name: contact.name, email: contact.email },
    sources: { impact: 'unknown' },
  });
  expect(ticket.text + timeline.text).not.toContain('Invented too');
  expect((await agent.data('get_ticket', { no })).conversation).toMatchObject([
    { internal: true, text: expect.stringMatching(/\n\nInvented too$/) },
  ]);
  expect(await agent.error('open_ticket', { ...request, requester: 'x@elsewhere.example' })).toContain(
    contact.email,
  );
  const byName = { ...request, site: 'shanghai', module: 'Inventory', requester: contact.name };
  const second = (await agent.data('open_ticket', byName)).ticket;
  expect((await desk.acme.get(`/tickets/${second.no}`)).json).toMatchObject({
    site: 'acme-shanghai',
    module: 'inventory',
    requester: { email: contact.email },
  });
});

test('a customer’s own ticket has their words', async () => {
  expect((await (await as('acme')).data('open_ticket', request)).ticket.title).toBe('Invented');
});

test('a role that cannot add notes opens no ticket', async () => {
  const { store, scopeOf, clock } = desk.world;
  const { secret } = await store.keys.create(scopeOf('lead'), {
    role: 'qa',
    name: 'qa',
    expiresAt: clock.now + 1e6,
  });
  expect(await (await connect(secret)).error('open_ticket', request)).toContain('cannot add internal notes');
});

test('a repeated call writes once, even from another process, and completes what failed', async () => {
  const { flow } = desk.world;
  const [agent, again] = [await as('agent'), await as('agent')];
  const args = { ...request, title: 'Repeated' };
  const { answer } = flow;
  flow.answer = () => Promise.reject(new Error('the workflow is unreachable'));
  const failure = await agent.error('open_ticket', args).finally(() => Object.assign(flow, { answer }));
  const { no } = (await again.data('open_ticket', args)).ticket;
  expect(failure).toContain(`Ticket ${no} is open, but its text was not saved`);
  const article = { title: 'Reprint a label', body: 'Open the lot.' };
  const articles = new Set();
  for (const one of [agent, again]) {
    expect((await one.data('open_ticket', args)).ticket.no).toBe(no);
    await one.data('add_note', { no, text: 'Called back' });
    articles.add((await one.data('draft_article', article)).no);
  }
  expect((await agent.data('get_ticket', { no })).conversation).toHaveLength(2);
  expect(articles.size).toBe(1);
});

test('an article is an internal draft, which no customer reads, and a long one is read in parts', async () => {
  const agent = await as('agent');
  const { no } = await agent.data('draft_article', { title: 'Long', body: `${'x'.repeat(20_000)}end` });
  const { cut, untrustedData } = await agent.result('get_article', { no });
  expect(untrustedData).toMatchObject({ state: 'draft', visibility: 'internal' });
  expect(cut).toEqual([expect.stringContaining('`offset`: 20000')]);
  expect((await agent.data('get_article', { no, offset: 20_000 })).body).toBe('end');
  expect(await (await as('acme')).error('get_article', { no })).toContain('notFound');
});

test('the audit log marks every kind of write, and no other', async () => {
  const { store, scopeOf } = desk.world;
  const agent = await as('agent');
  const { no } = (await agent.data('open_ticket', { ...request, title: 'Audited' })).ticket;
  await agent.data('add_note', { no, text: 'Audited note' });
  await agent.data('save_draft_reply', { no, text: 'Audited draft' });
  const article = await agent.data('draft_article', { title: 'Audited', body: 'Text' });
  await desk.key.post(`/tickets/${no}/tag`, { add: ['direct'] });
  const marksOf = async (stream: string) =>
    (await store.audit.stream(scopeOf('lead'), stream, { limit: 10 })).items.map(({ cause }) =>
      /^mcp-/.test(cause.requestId),
    );
  expect(await marksOf(`ticket/${no}`)).toEqual([true, true, true, false]);
  expect(await marksOf(`reply-draft/${no}`)).toEqual([true]);
  expect(await marksOf(`article/${article.no}`)).toEqual([true]);
});

test.each([
  ['acme', 'add_note', { no: 'T-1001', text: 'x' }],
  ['acme', 'save_draft_reply', { no: 'T-1001', text: 'x' }],
  ['acme', 'draft_article', { title: 'x', body: 'x' }],
  ['acme', 'list_customers', {}],
  ['acme', 'list_due', { view: 'team' }],
  ['auditor', 'save_draft_reply', { no: 'T-1001', text: 'x' }],
  ['administrator', 'open_ticket', request],
] as const)('the API refuses %s the tool %s', async (caller, name, args) => {
  expect(await (await as(caller)).error(name, args)).toMatch(/\w.* \(auth\.forbidden\)$/);
});

test.each([
  ['get_ticket', {}, /no: /],
  ['get_ticket', { no: '..' }, /cannot be "\.\."/],
  ['search', { query: ' ' }, /query: /],
  ['add_note', { no: 'T-1001', text: 'x', visibility: 'public' }, /visibility/],
  ['open_ticket', { ...request, site: 'nowhere' }, /nowhere.*acme-shanghai/],
  ['draft_article', { title: 'x', body: 'x', modules: ['nothing'] }, /nothing.*request\.invalid/],
])('%s refuses %j', async (name, args, message) => {
  expect(await (await as('agent')).error(name, args)).toMatch(message);
});

test('an unknown key and a stopped server are tool errors', async () => {
  expect(await (await connect('pk_unknown')).error('list_due')).toContain('auth.invalid');
  const stopped = await serve(desk.world.app);
  await stopped.close();
  expect(await (await connect('pk_unknown', stopped.url)).error('list_due')).toContain(
    `Cannot reach Perennial at ${stopped.url}`,
  );
});

test('a customer is found, with their sites’ modules and their contract year', async () => {
  const { store, scopeOf, clock } = desk.world;
  const { version: _, ...contract } = await store.contracts.get(scopeOf('lead'), 'acme-2026');
  const obligations = { schedule: { 'version-plan': { dates: ['2026-03-01'] } } };
  await store.contracts.put(scopeOf('lead'), { ...contract, obligations }, { reason: 'test' });
  await stepYear({ store, now: () => clock.now, consoleUrl: '' }, { tenant: 'north', id: 'acme-2026.2026' });
  const agent = await as('agent');
  expect((await agent.data('list_customers', { query: 'acm' })).items).toMatchObject([{ id: 'acme' }]);
  expect(await agent.data('get_customer', { customer: 'acme' })).toMatchObject({
    sites: [{ id: 'acme-shanghai', modules: ['inventory', 'quality'] }],
    contacts: [{ email: contact.email }],
  });
  const [year] = (await agent.data('get_customer_year', { customer: 'acme' })).years;
  expect(year.services.flatMap(({ obligations }) => obligations)).toContainEqual(
    expect.objectContaining({ kind: 'version-plan', dueOn: '2026-03-01', state: 'open' }),
  );
  expect(await agent.data('get_customer_year', { customer: 'acme', on: '2025-06-01' })).toEqual({
    years: [],
    otherYears: [{ contract: 'acme-2026', from: '2026-01-01', to: '2026-12-31' }],
  });
  expect((await (await as('bohai')).data('get_customer_year', { customer: 'acme' })).years).toEqual([]);
});

test('a migration and an upgrade say where they stand and who must act', async () => {
  const { store, scopeOf, clock } = desk.world;
  const migration = aMigration({}, clock.now);
  const blockers = [
    { step: 'profile', reason: 'The source is unreachable', since: clock.now, waivable: false },
  ];
  await store.migrations.open(scopeOf('lead'), {
    ...migration,
    record: { ...migration.record, state: 'blocked', blockers },
  });
  const upgrade = anUpgrade({ tenant: 'north', customer: 'acme' }, clock.now);
  const { no, planHash } = upgrade.record;
  const { record } = await store.approvals.request(
    scopeOf('lead'),
    anApproval({ subject: { type: 'upgrade', id: no }, gate: 'plan', openedAt: clock.now }),
    { workflowIdOf: (approval) => `approval/north/${approval}` },
  );
  const gate = { no: record.no, gate: 'plan', state: 'pending', attempt: 1, policy: 'change', planHash };
  const approvals = [{ ...gate, at: clock.now, mayNotExecute: [] }];
  await store.upgrades.open(scopeOf('lead'), { ...upgrade, record: { ...upgrade.record, approvals } });
  const sites = [{ site: 'acme-shanghai', wave: 1, customer: 'acme', from: '1.0.0', to: '1.1.0' }];
  await store.siteUpgrades.plan('north', no, { planHash, sites, reason: 'test' });

  const lead = await as('lead');
  expect(await lead.data('list_open_runs')).toMatchObject({
    migrations: [{ no: 'M-1001' }],
    upgrades: [{ no }],
  });
  expect(await lead.data('get_migration', { no: 'M-1001' })).toMatchObject({
    state: 'blocked',
    blockers: [{ reason: 'The source is unreachable' }],
    mustAct: { tasks: [{ action: 'unblock' }], signatures: [] },
  });
  expect(await lead.data('get_upgrade', { no })).toMatchObject({
    mustAct: {
      tasks: [{ action: 'start' }],
      signatures: [
        { gate: 'plan', missing: expect.arrayContaining([expect.objectContaining({ role: 'qa' })]) },
      ],
    },
    sitesNotDone: [{ site: 'acme-shanghai', state: 'planned' }],
  });
});
