import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { agentChecks } from '@perennial/connectors/probe/agent-checks';
import { journalTarget } from '@perennial/connectors/upgrade/journal/open';
import { localShell } from '@perennial/connectors/upgrade/shell/local';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { aSiteAgent } from '../../testing/site-agents.ts';
import { aBody } from '../../testing/tenant.ts';
import { openWorld } from '../../testing/world.ts';
import { evidenceOf } from './api/view.ts';
import { jobs } from './jobs.ts';

const world = await openWorld();
const { store, clock } = world;
const scope = world.scopeOf('lead');
const agent = await aSiteAgent(world);
afterAll(() => agent.close().then(world.close));

const site = {
  ...(await store.registers.get(scope, 'sites', 'acme-shanghai')),
  checkAgent: agent.id,
  installed: [{ product: 'erp', version: '1.0.0' }],
};
await store.registers.put(scope, 'sites', [site, { ...site, id: 'acme-second', name: '二厂' }], 'test');
writeFileSync(join(agent.folder, 'erp.log'), 'ERROR posting by 王芳 failed, password=PRIVATE\n');

const box = {
  give: (task) => store.agentTasks.give('north', { agent: agent.id, site: site.id }, task),
  look: (task) => store.agentTasks.look('north', task),
};
const deps = {
  store,
  now: () => clock.now,
  connectors: { agentBox: () => box, siteAllow: [], siteFolders: [{ target: agent.folder }] },
};
/** Returns how many jobs there were. */
const work = async () => {
  let count = 0;
  for (const kind of ['ticket-evidence', 'collector-run']) {
    const due = await store.jobs.lease(clock.now, 1, 50, kind);
    await Promise.all(due.map(({ tenant, id }) => jobs.steps[kind](deps, { tenant, id })));
    count += due.length;
  }
  return count;
};
const seen = () => store.agents.seen({ tenant: 'north', id: agent.id }, clock.now);
const open = async (over = {}) =>
  (await world.as('agent', 'POST', '/v1/tickets', { body: aBody(over) })).json.no;
const evidence = (no, by = 'agent', method = 'GET', more = '') =>
  world.as(by, method, `/v1/tickets/${no}/evidence${more}`, { headers: { 'accept-language': 'zh-CN' } });
const runsOf = async (no) => {
  await work();
  return (await evidence(no)).json.runs;
};
const apply = (collectors) =>
  world.as('lead', 'POST', '/v1/products', {
    body: { product: 'erp', collectors },
    headers: { 'x-reason': 'test' },
  });
const propose = async (id = site.id) => (await world.as('lead', 'POST', `/v1/sites/${id}/check-sets`)).json;
const sign = (record) =>
  store.approvals.flush({
    workflowId: 'w',
    runId: 'r',
    record: { ...record, state: 'approved', rev: record.rev + 1 },
    events: [],
    deliveries: [],
  });
const minor = { impact: 'user', urgency: 'normal' };

beforeEach(() => {
  clock.now += 2 * 3_600_000;
});

test('collectors need the product file, a signature and a current agent, and each lack is named', async () => {
  const no = await open();
  expect([await work(), (await evidence(no, 'agent', 'POST')).status]).toEqual([0, 409]);
  const before = await propose();
  expect((await apply({ version: true })).status).toBe(422);
  await apply({ blocking: true, logs: ['erp.log'], version: 'echo 1.0.0' });
  const gapNow = async () => {
    await evidence(no, 'agent', 'POST');
    return (await runsOf(no))[0].gaps.map(({ reason }) => reason).join();
  };
  expect(await gapNow()).toBe('unsigned');

  const after = await propose();
  const [old, { collectors, ...known }] = await Promise.all(
    [before, after].map(async (set) => JSON.parse((await store.checkSets.get(scope, set.no)).text)),
  );
  expect([known, collectors.length]).toEqual([old, 3]);
  const record = await store.approvals.get(scope, after.approval.no);
  expect(JSON.stringify(record.summary)).toContain('个人信息');
  await sign(record);
  expect(await gapNow()).toBe('agentOffline');
  const target = journalTarget(localShell(), { folder: agent.folder, env: {}, secrets: [] });
  agent.serve({ checks: agentChecks({ folder: agent.folder, target, log: () => {} }), waitMs: 100 });
});

test('an outage is collected once, and its raw output is for staff only, for 30 days', async () => {
  await seen();
  const [first, second] = [await open(), await open()];
  const [run] = await runsOf(first);
  expect(run).toMatchObject({
    siteName: site.name,
    sharedWith: [second],
    findings: [{ kind: 'errors', detail: 'ERROR posting by 王芳 failed, password=***' }],
    gaps: [{ text: '数据库阻塞：采集失败' }],
    normal: '版本：未见异常',
  });
  clock.now += 3_600_000;
  expect(await runsOf(await open())).toMatchObject([{ id: run.id }]);

  const output = (no, by) => evidence(no, by, 'GET', `/${run.id}/output`);
  expect((await output(first, 'agent')).text).toMatch(/checks.database.*王芳/);
  for (const by of ['acme', 'administrator']) {
    const { json, text } = await evidence(first, by);
    expect([json.runs[0].findings.length, text.includes('王芳'), (await output(first, by)).status]).toEqual([
      1,
      false,
      403,
    ]);
  }
  expect((await output(await open(minor), 'agent')).status).toBe(404);
  expect((await evidence(first, 'acme', 'POST')).status).toBe(403);
  const { record } = await store.tickets.get(scope, first);
  const owner = {
    ...scope,
    customer: 'acme',
    actor: { id: 'owner', kind: 'customer', role: 'customer-owner' },
  };
  const agent = { ...scope, actor: { id: 'agent', kind: 'person', role: 'agent' } };
  const after = async (days, reader = agent) =>
    JSON.stringify(
      await evidenceOf({ store, now: () => clock.now + days * 86_400_000 }, reader, record, 'en'),
    );
  expect(await after(0, owner)).not.toContain('王芳');
  expect(await after(29)).toContain('王芳');
  expect(await after(30)).not.toContain('王芳');

  await seen();
  await Promise.all([1, 2].map(() => evidence(first, 'agent', 'POST')));
  expect(await runsOf(second)).toHaveLength(2);
});

test('a P3 queues nothing until it is raised, and a ticket that moves gets its new site’s evidence', async () => {
  await seen();
  const no = await open(minor);
  expect(await work()).toBe(0);
  const change = async (kind, fields) => {
    const { record: old } = await store.tickets.get(scope, no);
    const record = { ...old, ...fields, rev: old.rev + 1, seq: old.seq + 1 };
    const event = {
      seq: record.seq,
      kind,
      at: clock.now,
      notedAt: clock.now,
      actor: scope.actor,
      visibility: 'public',
      data: {},
      changes: [],
    };
    await store.tickets.flush({
      workflowId: `ticket/north/${no}`,
      runId: 'r',
      record,
      events: [event],
      archive: false,
    });
    return (await runsOf(no)).map(({ siteName }) => siteName);
  };
  expect(await change('releveled', { level: 'P2' })).toEqual([site.name]);
  expect(await change('triaged', {})).toEqual([site.name]);
  expect(await change('corrected', { site: 'acme-second' })).toEqual(['二厂', site.name]);
});

test('self-diagnosis of slowness waits for the findings, and hands them to its ticket', async () => {
  await seen();
  const body = { site: site.id, module: 'quality', symptom: 'slow' };
  const { id, verdict } = (await world.as('acme', 'POST', '/v1/diagnoses', { body })).json;
  await work();
  const { json, text } = await world.as('acme', 'GET', `/v1/diagnoses/${id}`);
  expect([verdict, json.verdict, json.suggestedClass, text.includes('王芳')]).toEqual([
    undefined,
    'fault',
    undefined,
    false,
  ]);
  expect(json.findings.map(({ result }) => result)).toEqual(['fail', 'inconclusive', 'pass']);
  const { ticket } = (
    await world.as('acme', 'POST', `/v1/diagnoses/${id}/ticket`, { body: { severity: 'user' } })
  ).json;
  expect(await runsOf(ticket.no)).toMatchObject([{ findings: [{ kind: 'errors' }] }]);
});

test('without an agent the worker collects, also only after a signature', async () => {
  const { checkAgent: _, ...direct } = {
    ...site,
    id: 'acme-direct',
    target: { kind: 'script', folder: agent.folder },
  };
  await store.registers.put(scope, 'sites', [direct], 'test');
  expect(await runsOf(await open({ site: direct.id }))).toMatchObject([{ gaps: [{ reason: 'unsigned' }] }]);
  await sign(await store.approvals.get(scope, (await propose(direct.id)).approval.no));
  expect(await runsOf(await open({ site: direct.id }))).toMatchObject([
    { findings: [{ kind: 'errors' }], sharedWith: [] },
  ]);
});
