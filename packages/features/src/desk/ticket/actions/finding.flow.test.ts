/** Every kind of ticket that Perennial opens by itself is mailed to somebody who can work on it. */

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { dayMs, hourMs } from '@perennial/domain/contracts/calendar/dates';
import { siteRow } from '@perennial/domain/customers/register/schema';
import { openAt } from '@perennial/store/testing/open-at';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openDriftTicket } from '../../../delivery/fleet/actions/drift-ticket.ts';
import { openIssue } from '../../../delivery/migration/actions/issue-ticket.ts';
import { trackDrills } from '../../../prevention/drill/actions/due.ts';
import { endDrill } from '../../../prevention/drill/actions/end.ts';
import { actOnFinding, endPassedItems } from '../../../prevention/health-check/actions/actions.ts';
import { recordAgentResults } from '../../../prevention/monitor/actions/results.ts';
import { reviewSite } from '../../../prevention/monitor/actions/review.ts';
import { trackSilentAgents } from '../../../prevention/monitor/actions/silent-agents.ts';
import { monitorBody, withDefaults } from '../../../prevention/monitor/model.ts';
import { sweepProblems } from '../../../prevention/problem/actions/sweep.ts';
import { systemScope } from '../../../prevention/protection/actions/ticket.ts';
import { someDrillSettings } from '../../../prevention/protection/testing/access-cases.ts';
import { trackSignature } from '../../../prevention/security-review/actions/decide.ts';
import { openDueReview } from '../../../prevention/security-review/actions/open.ts';
import { runReview } from '../../../prevention/security-review/actions/run.ts';
import { openPreventive } from '../../../testing/preventive.ts';
import { reducerFlow } from '../../../testing/reducer-flow.ts';
import { lettersOf } from '../notices/expand.ts';

let t: Awaited<ReturnType<typeof openPreventive>>;
beforeAll(async () => {
  t = await openPreventive();
  t.world.flow.answer = reducerFlow(t.store, t.deps.now).answer;
  // The group has no members, so the lead is mailed instead.
  await t.store.registers.put(t.scope, 'groups', [{ id: 'wms', name: 'Inventory', members: [] }], 'test');
});
afterAll(() => t.close());

const system = systemScope('north');
const ago = (ms) => new Date(t.clock.now - ms).toISOString();
const send = async (site, path, body = {}, method = 'POST') =>
  (await t.say('lei', method, `/v1/sites/${site}/${path}`, body)).json;
const addSite = async (id, more = {}) => {
  const row = siteRow.parse({ id, name: '无锡工厂', customer: 'acme', modules: ['inventory'], ...more });
  await t.store.registers.put(t.scope, 'sites', [row], 'test');
  return id;
};
const ticketsAt = async (site) =>
  Promise.all(
    (await openAt(t.store, t.scope, site)).map(async (no) => (await t.store.tickets.get(t.scope, no)).record),
  );
/** The texts that the lead is mailed about a ticket's events of one kind. */
const mailedToLead = async (ticket, kind) => {
  const { items } = await t.store.tickets.timeline(t.scope, ticket.no, { limit: 50 });
  const deps = { ...t.deps, intakeUrl: 'http://intake' };
  const letters = await Promise.all(
    items.filter((event) => event.kind === kind).map((event) => lettersOf(deps, ticket, [event])),
  );
  return letters
    .flat()
    .filter(({ address }) => address === 'lei@example.com')
    .map(({ payload }) => payload.text);
};

const watch = (site) => {
  const settings = withDefaults(monitorBody.parse({ name: 'Web', probe: { how: 'http', url: 'site:/' } }));
  const put = [{ id: 'web', settings }];
  return t.store.monitors.save(t.scope, { id: site, customer: 'acme' }, { put, reason: undefined });
};
const advise = (id, version, severity) =>
  t.post('lei', '/v1/advisories', {
    id,
    modified: '2026-01-01T00:00:00Z',
    summary: `Fault ${id}`,
    database_specific: { severity },
    affected: [{ package: { ecosystem: 'vendor', name: 'erp' }, versions: [version] }],
  });
const drill = async (site, outcome) => {
  await send(site, 'backup-policy', { rpo: '24h', rto: '4h' }, 'PUT');
  t.clock.now += 1_000;
  const { no } = await send(site, 'manual-drills', {
    outcome,
    backup: 'tape 7',
    evidence: 'Counted the lots',
    startedAt: ago(2 * hourMs),
    endedAt: ago(hourMs),
    recoveredTo: ago(3 * hourMs),
  });
  await t.store.drills.update(system, no, (old) => ({
    record: { ...old, state: 'running' },
    action: 'test',
  }));
  await endDrill(t.deps, { tenant: 'north', id: no });
};
const review = async (site, superusers) => {
  await addSite(site, { database: 'PostgreSQL 16' });
  await send(site, 'security-policy', { accounts: 'SELECT login FROM users' }, 'PUT');
  await send(site, 'backup-policy', { rpo: '24h', rto: '4h' }, 'PUT');
  await send(site, 'backups', { status: 'ok', finishedAt: ago(0), encrypted: true });
  const rows = { 'security/accounts': [['zhang']], 'security/check/privileged-accounts': superusers };
  const run = async ({ check }) => ({ outcome: 'ok', rows: rows[check.id] ?? [], evidence: '' });
  const { no } = await send(site, 'security-reviews');
  await runReview(t.deps, run, { tenant: 'north', id: no });
  return no;
};
const checkHealth = (site, no) => {
  const item = { id: 'disk', name: { zh: '磁盘', en: 'Disk' }, outcome: 'failed', evidence: [] };
  const check = { no, customer: 'acme', results: [{ site, name: '无锡工厂', items: [item] }], actions: [] };
  return actOnFinding(t.deps, t.world.scopeOf('agent'), check, { site, item: 'disk', kind: 'ticket' });
};

/** By the file that opens the ticket. Each makes its cause occur at the site. */
const causes = {
  'prevention/advisory/actions/track.ts': async (site) => {
    await addSite(site, { installed: [{ product: 'erp', version: '7.0.0' }] });
    await advise('OWN-1', '7.0.0', 'CRITICAL');
  },
  'prevention/backup-policy/actions/track.ts': async (site) => {
    await send(site, 'backup-policy', { rpo: '24h', rto: '4h' }, 'PUT');
    await send(site, 'backups', { status: 'failed', finishedAt: ago(0) });
  },
  'prevention/capacity/actions/series.ts': (site) =>
    send(site, 'capacity/disk/samples', { samples: [{ value: 100, limit: 100 }] }),
  'prevention/drill/actions/due.ts': async (site) => {
    const settings = { rpo: '1h', rto: '4h', stanza: 'erp', drill: someDrillSettings, drillEveryDays: 2 };
    await send(site, 'backup-policy', settings, 'PUT');
    const policy = await t.store.backupPolicies.get(system, site);
    await trackDrills({ ...t.deps, now: () => t.clock.now + 20 * dayMs }, policy);
  },
  'prevention/drill/actions/end.ts': (site) => drill(site, 'failed'),
  'delivery/fleet/actions/drift-ticket.ts': (site) => {
    const planned = { version: '9.0.0', on: '2026-01-01', plan: 'VP-1001' };
    return openDriftTicket(t.deps, system, { site, product: 'erp', installed: '8.0.0', planned }, 1);
  },
  'prevention/health-check/actions/actions.ts': (site) => checkHealth(site, 'HC-1001'),
  // Before the cutover, the migration's own mail reports a finding.
  'delivery/migration/actions/issue-ticket.ts': (site) => {
    const issue = { kind: 'finding', about: 'smoke', title: 'Blocked', description: 'No rows', urgent: true };
    return openIssue(t.deps, system, { no: 'M-1001', site, issue, time: 1 });
  },
  'prevention/monitor/actions/outage-ticket.ts': async (site) => {
    await watch(site);
    const failure = (i) => ({ check: 'monitor/web', at: t.clock.now + i * 60_000, outcome: 'failed' });
    const results = [0, 1, 2, 3].map((i) => ({ ...failure(i), tookMs: 5, evidence: 'ECONNREFUSED' }));
    t.clock.now += 181_000;
    await recordAgentResults(t.store, { tenant: 'north', site }, results);
    await reviewSite(t.deps, await t.store.outages.claimReview());
  },
  'prevention/monitor/actions/silent-agents.ts': async (site) => {
    await addSite(site, { checkAgent: 'plant' });
    await watch(site);
    const agents = { list: async () => [{ id: 'plant', site, seenAt: t.clock.now - hourMs }] };
    const health = { ...t.store.health, intakeUpSince: async () => 0 };
    await trackSilentAgents({ ...t.deps, store: { ...t.store, agents, health } }, 'north');
  },
  'prevention/security-review/actions/decide.ts': async (site) => {
    const no = await review(site, []);
    const decisions = [{ account: 'zhang', decision: 'revoke' }];
    const { approval } = (await t.post('owen', `/v1/security-reviews/${no}/decisions`, { decisions })).json;
    await t.sign('owen', approval);
    await trackSignature(t.deps, await t.store.securityReviews.get(system, no));
  },
  // Nothing says which database the site has.
  'prevention/security-review/actions/open.ts': async (site) => {
    await send(site, 'security-policy', { accounts: 'SELECT login FROM users' }, 'PUT');
    await openDueReview(t.deps, { ...(await t.store.securityPolicies.get(system, site)), openedAt: 0 });
  },
  'prevention/security-review/actions/run.ts': (site) => review(site, [['zhang', 'SUPERUSER']]),
};

test('the list of causes is complete', () => {
  const root = join(import.meta.dirname, '../../..');
  const openers = globSync('**/*.ts', { cwd: root }).filter(
    (file) => !file.endsWith('.test.ts') && /\bopenFinding\(/.test(readFileSync(join(root, file), 'utf8')),
  );
  expect(openers.sort()).toEqual(Object.keys(causes).sort());
});

test.each(Object.keys(causes))('the ticket of %s is mailed once', async (file) => {
  const site = await addSite(`site-${Object.keys(causes).indexOf(file)}`);
  await causes[file](site);
  const tickets = await ticketsAt(site);
  expect(tickets).toHaveLength(1);
  expect(await mailedToLead(tickets[0], 'opened')).toEqual([expect.stringContaining(tickets[0].no)]);
  expect(tickets[0].requester.name).not.toBe(tickets[0].run);
  expect(tickets[0].description).not.toMatch(/\d\dT\d\d:|\bdisk\b/);
  const assigned = await t.post('lei', `/v1/tickets/${tickets[0].no}/assign`, { assignee: 'lei' });
  expect(assigned.status).toBe(200);
});

test('a second advisory is mailed on the first one’s ticket, and a critical one raises its level', async () => {
  const site = await addSite('patched', { installed: [{ product: 'erp', version: '6.0.0' }] });
  await advise('OWN-2', '6.0.0', 'LOW');
  expect(await ticketsAt(site)).toMatchObject([{ level: 'P3' }]);
  await advise('OWN-3', '6.0.0', 'CRITICAL');
  const tickets = await ticketsAt(site);
  expect(tickets).toMatchObject([{ level: 'P2' }]);
  expect(await mailedToLead(tickets[0], 'update-posted')).toEqual([expect.stringContaining('Fault OWN-3')]);
});

test.each([
  ['drill', (site) => drill(site, 'failed'), (site) => drill(site, 'passed')],
  ['review', (site) => review(site, [['zhang', 'SUPERUSER']]), (site) => review(site, [])],
  [
    'health',
    (site, i) => checkHealth(site, `HC-200${i}`),
    (site) => endPassedItems(t.deps, system, 'HC-2003', { site, items: [{ id: 'disk', outcome: 'passed' }] }),
  ],
])('%s: two failures share a ticket, which a pass ends', async (name, fail, pass) => {
  const site = await addSite(name);
  for (const i of [1, 2]) await fail(site, i);
  expect(await ticketsAt(site)).toHaveLength(1);
  await pass(site);
  expect(await ticketsAt(site)).toEqual([]);
});

/** One result a minute, each reviewed as it arrives. */
const probe = async (site, text) => {
  for (const char of text) {
    t.clock.now += 60_000;
    const result = {
      check: 'monitor/web',
      at: t.clock.now,
      outcome: char === 'x' ? 'failed' : 'ok',
      tookMs: 5,
      evidence: '',
    };
    await recordAgentResults(t.store, { tenant: 'north', site }, [result]);
    for (let due = await t.store.outages.claimReview(); due; due = await t.store.outages.claimReview())
      await t.store.outages.endReview(due, await reviewSite(t.deps, due));
  }
};

test('a recovery and a new failure are mailed, and an unstable site is quiet until it has worked for an hour', async () => {
  const site = await addSite('unstable');
  await watch(site);
  const mails = async () => {
    const [ticket, second] = await ticketsAt(site);
    expect(second).toBeUndefined();
    const texts = await mailedToLead(ticket, 'update-posted');
    return texts.map((text) => /再次检测失败|恢复，故障持续/.exec(text)?.[0].slice(0, 2)).join(' ');
  };
  const episode = 'xxx........';
  await probe(site, episode);
  expect(await mails()).toBe('恢复');
  const [{ no }] = await ticketsAt(site);
  await t.post('lei', `/v1/tickets/${no}/assign`, { assignee: 'lei' });
  await probe(site, episode.repeat(4));
  expect(await mails()).toBe('恢复 再次 恢复 再次');
  await probe(site, '.'.repeat(55));
  expect(await mails()).toBe('恢复 再次 恢复 再次 恢复');
  expect(await mailedToLead((await ticketsAt(site))[0], 'alert-ended')).toEqual([]);
});

test('a failure on the same ticket reopens its resolved problem', async () => {
  const site = await addSite('recurring');
  await watch(site);
  await probe(site, 'xxx...');
  const tickets = (await ticketsAt(site)).map(({ no }) => no);
  const { no } = (await t.post('lei', '/v1/problems', { title: 'Pool', tickets })).json;
  const step = async (name, body) => (await t.post('lei', `/v1/problems/${no}/${name}`, body)).json;
  await step('cause', { category: 'software', summary: 'Leak', whys: ['No limit'] });
  const { actions } = await step('action', {
    kind: 'corrective',
    what: 'Limit',
    owner: 'lei',
    dueOn: '2026-02-01',
  });
  await t.post('lei', `/v1/improvements/${actions[0].no}`, { state: 'done', reason: 'deployed' });
  await step('resolve', { observeDays: 10 });
  const after = async (text) => {
    await probe(site, text);
    await sweepProblems(t.deps);
    return t.store.problems.get(system, no);
  };
  expect(await after('.')).toMatchObject({ state: 'resolved' });
  expect(await after('xxx')).toMatchObject({ state: 'investigating', checks: [{ recurrences: tickets }] });
});
