import { noConnection, notSigned } from '@perennial/connectors/gateway/check';
import { textHash } from '@perennial/domain/platform/hash/text';
import { noJobHistory } from '@perennial/domain/prevention/probe/built-in-queries';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openPreventive } from '../../testing/preventive.ts';
import { checkSite } from './actions/check-site.ts';
import { escalateMissedChecks, openDueHealthCheck } from './actions/due.ts';
import { stepHealthCheck } from './actions/step.ts';
import { reportText } from './rules/report.ts';

let t: Awaited<ReturnType<typeof openPreventive>>;
beforeAll(async () => {
  t = await openPreventive({
    operations: { included: true, entitlement: { unit: 'count', amount: 1, per: 'year' } },
  });
});
afterAll(() => t.close());

const day = 86_400_000;
const runCheck = async ({ check }) =>
  check.id.endsWith('slow-queries')
    ? { outcome: 'ok', value: 4_200, rows: [['4200', 'SELECT * FROM lot']], evidence: '' }
    : { outcome: 'refused', evidence: 'permission denied' };
const step = (id, over = {}) => stepHealthCheck({ ...t.deps, runCheck, ...over }, { tenant: 'north', id });
const run = (key?) => t.post('ann', '/v1/health-checks', { contract: 'acme-2026' }, key);
const get = (no, as = 'ann') => t.say(as, 'GET', `/v1/health-checks/${no}`);
const finish = async (no) => {
  while ((await step(no)).waitMs !== undefined);
  return (await get(no)).json;
};

test('a rejected report is not sent, and draws nothing', async () => {
  const { no, approval } = await finish((await run()).json.no);
  await t.sign('mei', approval, { verdict: 'reject', reason: 'wrong role' });
  expect(await finish(no)).toMatchObject({ state: 'rejected' });
  expect([(await get(no, 'owen')).status, await t.mails(no)]).toEqual([404, []]);
  expect(await t.used('operations')).toMatchObject({ reserved: 0, drawn: 0 });
});

test('a check survives a crash, is signed by its hash, reaches the customer and draws once', async () => {
  const { no } = (await run('first')).json;
  expect((await run('first')).json.no).toBe(no);
  expect((await run()).json.code).toBe('entitlement.exhausted');
  await expect(step(no, { runCheck: () => Promise.reject(new Error('killed')) })).rejects.toThrow('killed');
  await Promise.all([step(no), step(no)]);
  const { approval, counts, results } = await finish(no);
  expect([counts, results.length]).toEqual([{ passed: 0, failed: 1, inconclusive: 10 }, 1]);
  expect((await get(no, 'owen')).status).toBe(404);
  expect((await t.sign('owen', approval)).status).toBeGreaterThanOrEqual(400);

  await t.store.jobs.setDue('health-check', { tenant: 'north', id: no }, Infinity);
  const signed = (await t.sign('ann', approval)).json;
  expect(await t.store.jobs.lease(t.clock.now, 1, 9, 'health-check')).toEqual([
    { kind: 'health-check', tenant: 'north', id: no },
  ]);
  await Promise.all([step(no), step(no)]);
  expect((await get(no, 'owen')).json).toMatchObject({ state: 'sent', signature: { name: 'Printed ann' } });
  expect(await t.mails(no)).toMatchObject([
    { recipient: 'owen', payload: { text: expect.stringContaining('Slow queries: 4,200 ms') } },
  ]);
  expect(await t.used('operations')).toMatchObject({ reserved: 0, drawn: 1 });

  const act = (body) =>
    t.post('ann', `/v1/health-checks/${no}/actions`, {
      site: 'acme-shanghai',
      item: 'slow-queries',
      ...body,
    });
  expect((await act({ kind: 'ticket', item: 'other' })).status).toBe(422);
  expect((await act({ kind: 'tuning' })).json.errors).toMatchObject([{ path: '/beforeMs' }]);
  await act({ kind: 'ticket' });
  await act({ kind: 'ticket' });
  const { actions } = (await act({ kind: 'tuning', beforeMs: 900 })).json;
  expect(actions.map((one) => one.no[0])).toEqual(['T', 'A']);
  const measure = (more) =>
    t.post('ann', `/v1/health-checks/${no}/measure`, { action: actions[1].no, ...more });
  expect((await measure({})).status).toBe(422);
  expect((await measure({ afterMs: 120 })).json.actions[1].tuning).toEqual({ beforeMs: 900, afterMs: 120 });
  expect(textHash(reportText(await t.store.healthChecks.get(t.scope, no)))).toBe(signed.record.hash);

  t.clock.now += 1;
  const { report } = await t.store.quarterlyReports.read(t.scope, {
    contract: 'acme-2026',
    period: '2026-Q1',
  });
  expect(report.prevention).toEqual({
    healthChecks: 1,
    healthChecksMissed: 0,
    itemsChecked: 1,
    itemsInconclusive: 10,
    findings: 1,
    findingsFollowedUp: 1,
  });
});

test.each([
  [{ every: 'week', day: 9 }, '/day'],
  [{ checklist: [{ id: 'a', kind: 'probe', max: 1 }] }, '/checklist/0/probe'],
  [{ checklist: [{ id: 'a', kind: 'probe', probe: { how: 'sql', query: 'SELECT 1' } }] }, '/checklist/0/max'],
  [{ checklist: ['availability', 'backup-age'].map((kind) => ({ id: 'a', kind })) }, '/checklist'],
])('a plan with %j is refused', async (body, path) => {
  expect((await t.say('ann', 'PUT', '/v1/health-check-plans/acme-2026', body)).json.errors).toMatchObject([
    { path },
  ]);
});

test('a due check opens once, also beyond the entitlement, and a missed one is escalated once', async () => {
  const { json } = await t.say('ann', 'PUT', '/v1/health-check-plans/acme-2026', {});
  expect(json.nextDueAt).toMatch(/^2026-02-01T06:00/);
  const escalate = async (at) => {
    t.clock.now = at;
    for (const _ of [1, 2]) await escalateMissedChecks(t.deps);
    return (await t.mails('acme-2026')).map(({ recipient }) => recipient);
  };
  const due = Date.parse(json.nextDueAt);
  expect(await escalate(due)).toEqual([]);
  for (const _ of [1, 2]) await openDueHealthCheck(t.deps, { tenant: 'north', id: 'acme-2026' });
  expect((await t.store.healthChecks.list(t.scope, { state: 'running' })).items).toHaveLength(1);
  expect(await escalate(due + 4 * day)).toEqual([]);
  expect(await escalate(due + 5 * day)).toEqual(['lei']);
  expect(await escalate(due + 9 * day)).toEqual(['lei']);
});

test.each(Object.entries({ noConnection, notSigned, noJobHistory }))(
  'missing set-up is the note %s, without the probe’s English text',
  async (note, evidence) => {
    const [check] = (await t.store.healthChecks.list(t.scope, { state: 'running' })).items;
    const deps = { ...t.deps, runCheck: async () => ({ outcome: 'refused', evidence }) };
    const { items } = await checkSite(deps, t.scope, check, check.sites[0]);
    expect(items.find(({ id }) => id === 'failed-jobs')).toMatchObject({ note, evidence: [] });
  },
);

test('each check measures the database’s size anew', async () => {
  const [check] = (await t.store.healthChecks.list(t.scope, { state: 'running' })).items;
  const site = {
    ...(await t.store.registers.get(t.scope, 'sites', check.sites[0])),
    connection: 'secret:DB',
  };
  const store = { ...t.store, registers: { ...t.store.registers, get: async () => site } };
  for (const value of [44_000_000, 56_000_000]) {
    const runCheck = async () => ({ outcome: 'ok', value, rows: [[`${value}`]], evidence: '' });
    const { items } = await checkSite({ ...t.deps, store, runCheck }, t.scope, check, site.id);
    expect(JSON.stringify(items)).toContain(`database ${value / 1e6} MB`);
  }
});
