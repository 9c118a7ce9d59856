import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { stepHealthCheck } from '../../prevention/health-check/actions/step.ts';
import { contractYaml, officeYaml } from '../../testing/files.ts';
import { openPreventive } from '../../testing/preventive.ts';
import { stepYear } from './actions/step.ts';
import { sweepYears } from './actions/sweep.ts';
import { yearDelivery } from './queries/delivered.ts';

let t: Awaited<ReturnType<typeof openPreventive>>;
beforeAll(async () => {
  t = await openPreventive();
});
afterAll(() => t.close());

const job = { tenant: 'north', id: 'acme-2026.2026' };
const path = `/v1/contract-years/${job.id}`;
const service = async (key, as = 'owen') =>
  (await t.say(as, 'GET', path)).json.services.find((one) => one.service === key);
const sweep = (isRunning = true) => sweepYears({ ...t.deps, isRunning: async () => isRunning });
const woken = async () =>
  (await t.store.jobs.lease(t.clock.now, dayMs, 9, 'contract-year'))
    .filter(({ tenant }) => tenant === 'north')
    .map(({ id }) => id);
const apply = (obligations) =>
  t.world.as('lead', 'POST', '/v1/contracts?reason=agreed', {
    raw: `${contractYaml()}${obligations}`,
    type: 'application/yaml',
  });

test('a year is opened once, and its workflow is woken only if it is lost', async () => {
  await sweep();
  expect((await woken()).sort()).toEqual([job.id, 'bohai-2026.2026']);
  await sweep();
  expect(await woken()).toEqual([]);
  await sweep(false);
  expect(await woken()).toHaveLength(2);
});

test('only a signed and conclusive report completes a health check', async () => {
  const { no } = (await t.post('ann', '/v1/health-checks', { contract: 'acme-2026' })).json;
  const run = async () => {
    const deps = {
      ...t.deps,
      runCheck: async () => ({ outcome: 'inconclusive', evidence: 'none', tookMs: 1 }),
    };
    for (const _ of [1, 2]) await stepHealthCheck(deps, { tenant: 'north', id: no });
  };
  await run();
  const unsigned = t.clock.now;
  expect(await service('operations')).toMatchObject({
    used: 1,
    evidence: [],
    obligations: [{ state: 'open' }, {}, {}, {}],
  });
  const approval = (await t.store.healthChecks.get(t.scope, no)).approval;
  const backDated = await t.post('ann', `/v1/approvals/${approval}/challenge`, {
    verdict: 'approve',
    at: '2026-01-01T00:00:00Z',
  });
  expect(backDated.status).toBe(422);
  await t.sign('ann', approval);
  await run();
  expect(await service('operations')).toMatchObject({
    evidence: [{ title: { en: expect.stringMatching(/0 passed, 0 failed, \d+ inconclusive/) } }],
    obligations: [{ state: 'open' }, {}, {}, {}],
  });
  await t.store.healthChecks.update(t.scope, no, (old) => {
    const results = old.results.map((site) => ({
      ...site,
      items: site.items.map((item) => ({ ...item, outcome: 'passed' })),
    }));
    return { record: { ...old, results }, action: 'measured' };
  });
  const evidence = { id: `health-check/${no}`, basis: 'signed', link: `/health-checks/${no}` };
  expect(await service('operations')).toMatchObject({
    evidence: [{ ...evidence, month: 0 }],
    obligations: [{ state: 'done', month: 2, evidence }, { state: 'open' }, {}, {}],
  });

  await sweep();
  expect(await woken()).toEqual([job.id]);
  await stepYear(t.deps, job);
  const { items, totals } = (await t.say('owen', 'GET', '/v1/contract-years')).json;
  expect([items.map(({ id }) => id), totals]).toMatchObject([[job.id], { years: 1, done: 1 }]);
  expect((await t.say('owen', 'GET', '/v1/contract-years?customer=bohai')).json.items).toEqual([]);
  expect((await yearDelivery(t.store, t.scope, job.id, unsigned)).summary.done).toBe(0);
});

test('a clause that cannot be scheduled is refused with its cause and line', async () => {
  await t.world.as('lead', 'POST', '/v1/calendars', { raw: officeYaml(), type: 'application/yaml' });
  const first = contractYaml().split('\n').length;
  const { status, json } = await apply(
    'obligations:\n  owner: owen\n  schedule:\n    drill: { dates: [2031-01-01] }\n',
  );
  expect([status, json.errors.toReversed()]).toMatchObject([
    422,
    [
      {
        path: '/obligations/schedule/drill/dates/0',
        line: first + 3,
        message: expect.stringContaining('2031-01-01'),
      },
      { path: '/obligations/owner', line: first + 1, code: 'unknown' },
    ],
  ]);
});

test('an amendment re-plans the year, and the owner and the escalation are each notified once', async () => {
  const applied = await apply(
    'obligations:\n  escalateTo: lei\n  schedule:\n    training: { dates: [02-10], owner: li.wei }\n',
  );
  expect(applied.json.diff).toContainEqual(expect.objectContaining({ path: '/obligations' }));
  await sweep();
  expect(await woken()).toContain(job.id);
  const at = (date) => stepYear({ ...t.deps, now: () => Date.parse(`${date}T12:00:00+08:00`) }, job);
  for (const date of ['2026-01-06', '2026-01-27', '2026-01-27', '2026-02-11', '2026-02-17', '2026-02-18'])
    await at(date);
  const mails = (await t.mails(job.id)).sort((a, b) => a.createdAt - b.createdAt);
  expect(mails.map(({ recipient, id }) => `${recipient} ${id.split('/')[4]}`)).toEqual([
    'li.wei reminder',
    'li.wei overdue',
    'lei escalation',
  ]);
  const overdue = (await t.say('lei', 'GET', '/v1/contract-years?state=overdue&owner=li.wei')).json;
  expect(overdue.items).toMatchObject([{ id: job.id, summary: { overdue: 1, done: 1 } }]);
  const { items } = await t.store.audit.stream(t.scope, `contract-year/${job.id}`, { limit: 20 });
  expect(items.map(({ action }) => action)).toContain('contract-year.replanned');
});

test('a year that the term does not have is not found', async () => {
  for (const id of ['acme-2026.2027', 'acme-2026', 'nothing.2026'])
    expect((await t.say('lei', 'GET', `/v1/contract-years/${id}`)).status).toBe(404);
});
