import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { fleetPlan } from '@perennial/testkit/flow/fleet';
import { freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { begun, openUpgrade } from '../../../testing/open-upgrade.ts';
import { openReasons, type ReasonsWorld } from '../../../testing/reasons/world.ts';

let r: ReasonsWorld;
beforeAll(async () => {
  r = await openReasons();
});
afterAll(() => r.close());

type Body = Record<string, unknown>;
const say = async (
  by: Parameters<ReasonsWorld['secretOf']>[0],
  method: string,
  path: string,
  body?: unknown,
  key?: string,
) => {
  const reply = await r.world.as(undefined, method, `/v1/upgrades${path}`, {
    ...(body === undefined
      ? {}
      : typeof body === 'string'
        ? { raw: body, type: 'application/yaml' }
        : { body }),
    ...(key === undefined ? {} : { key }),
    headers: { authorization: `Bearer ${r.secretOf(by)}` },
  });
  return { status: reply.status, json: reply.json as unknown as Body & { no: string; errors: Body[] } };
};
const plan = () => fleetPlan({ name: freshName('plan').toLowerCase() });
const refusal = (code: string) => ({ status: 409, json: { code: 'upgrade.refused', errors: [{ code }] } });

test('a plan is held against the registers: every finding at once, at its line', async () => {
  expect((await say('ann', 'POST', '/check', { plan: plan() })).json).toMatchObject({
    findings: [],
    waves: [
      {
        number: 1,
        name: 'all',
        sites: ['fleet-one'],
        earliest: { firstAt: expect.stringMatching(/\+08:00$/) },
      },
    ],
  });
  const wrong = stringify({ ...plan(), select: { sites: ['fleet-on'] }, reason: '' });
  const { status, json } = await say('ann', 'POST', '/check', wrong);
  expect(status).toBe(422);
  expect(json.errors).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ path: '/reason', line: expect.any(Number) }),
      expect.objectContaining({ path: '/select/sites/0', code: 'unknown', line: expect.any(Number) }),
    ]),
  );
});

test('what both the text and the registers forbid is told once', async () => {
  const { recipe, ...rest } = plan();
  const { snapshot: _, ...others } = recipe;
  const apply = [{ id: 'install', run: './install', timeoutMs: 1_000 }];
  const { json } = await say('ann', 'POST', '/check', stringify({ ...rest, recipe: { ...others, apply } }));
  expect(json.errors.map(({ path }) => path)).toEqual(['/recipe/apply/0/undo']);
});

test('an upgrade is opened once under its key, and not by a plan the registers refuse', async () => {
  const [given, key] = [plan(), freshName('key')];
  const first = await say('ann', 'POST', '', { plan: given }, key);
  expect(first).toMatchObject({ status: 201, json: { no: expect.stringMatching(/^U-/), findings: [] } });
  expect((await say('ann', 'POST', '', { plan: given }, key)).json.no).toBe(first.json.no);
  expect((await say('ann', 'POST', '', { plan: plan() }, key)).status).toBe(409);
  const refused = await say('ann', 'POST', '', { plan: { ...plan(), rehearsal: { site: 'fleet-one' } } });
  expect(refused).toMatchObject({ status: 422, json: { errors: [{ path: '/rehearsal/site' }] } });
  expect((await say('ann', 'GET', `/${first.json.no}/plan`)).json).toMatchObject({ plan: given, version: 1 });
});

test('commands are the workflow’s to judge; a start is on record with who gave it', async () => {
  const { no } = (await say('ann', 'POST', '', { plan: plan() })).json;
  expect(await say('ann', 'POST', `/${no}/pause`, { reason: 'r' })).toMatchObject(refusal('state.ready'));
  expect((await say('ann', 'POST', `/${no}/start`, {})).json).toMatchObject({ state: 'running' });
  expect(await say('ann', 'POST', `/${no}/start`, {})).toMatchObject(refusal('state.started'));
  expect((await say('ann', 'POST', `/${no}/pause`, {})).status).toBe(422);
  const { items } = await r.world.store.audit.stream(r.lead, `upgrade/${no}`, { limit: 20 });
  expect(items).toContainEqual(
    expect.objectContaining({ action: 'upgrade.started', actor: { id: 'ann', kind: 'person' } }),
  );
});

test('another plan for what has not begun; the same one is refused', async () => {
  const given = plan();
  const { no } = (await say('ann', 'POST', '', { plan: given })).json;
  const reason = 'one wave more';
  expect(await say('ann', 'POST', `/${no}/replan`, { plan: given, reason })).toMatchObject(
    refusal('plan.same'),
  );
  expect((await say('ann', 'POST', `/${no}/replan`, { plan: plan(), reason })).json).toMatchObject({
    planVersion: 2,
  });
});

test('sites are read and commanded one by one; what is at work is in the progress', async () => {
  const record = await openUpgrade(r.world.store, r.lead, {
    now: r.world.clock.now,
    name: freshName('plan'),
  });
  await r.upgrades.become(record, begun(r.world.clock.now));
  const { no } = record;
  expect((await say('ann', 'GET', `/${no}/progress`)).json).toMatchObject({
    done: 0,
    atWork: [{ site: 'fleet-one', state: 'planned' }],
  });
  // Whatever is wrong with the plan besides.
  const late = { plan: { ...plan(), select: { sites: ['nowhere'] } }, reason: 'smaller steps' };
  expect(await say('ann', 'POST', `/${no}/replan`, late)).toMatchObject(refusal('wave.running'));
  expect((await say('ann', 'GET', `/${no}/sites?wave=0`)).json).toMatchObject({
    items: [{ site: 'fleet-staging' }],
  });
  const site = `/${no}/sites/fleet-one`;
  expect(await say('lei', 'POST', `${site}/rollback`, { reason: 'r' })).toMatchObject(
    refusal('site.untouched'),
  );
  expect((await say('lei', 'POST', `${site}/skip`, { reason: 'month end' })).json).toMatchObject({
    state: 'skipped',
  });
  expect((await say('ann', 'GET', site)).json).toMatchObject({ outcome: 'skipped', evidence: [] });
  expect((await say('ann', 'GET', `/${no}/report`)).json).toMatchObject({
    reported: [{ site: 'fleet-one', state: 'skipped', version: '1.0.0' }],
    rollbacks: { attempted: 0, successPct: null },
  });
  expect((await say('ann', 'POST', `/${no}/sites/nowhere/skip`, { reason: 'r' })).status).toBe(404);
});

test('a site is postponed by its own time zone, and never into the notice period', async () => {
  const { store, clock } = r.world;
  const record = await openUpgrade(store, r.lead, { now: clock.now, name: freshName('plan') });
  const { no, planHash } = record;
  const inDays = (days: number) => new Date(clock.now + days * 86_400_000).toISOString().slice(0, 10);
  const postpone = (until: string) => say('ann', 'POST', `/${no}/sites/fleet-one/postpone`, { until });
  const startOf = async (until: string) => Date.parse((await postpone(until)).json.postponedTo);
  expect(await postpone(inDays(20))).toMatchObject(refusal('notice.none'));
  await r.upgrades.become(record, { phase: 'approval' });
  expect(await startOf(inDays(1))).toBeGreaterThan(clock.now + 10 * 86_400_000);
  const noticeUntil = clock.now + 10 * 86_400_000;
  const approvals = [
    {
      no: `${no}.plan.1`,
      gate: 'plan',
      attempt: 1,
      policy: 'fleet',
      state: 'executing',
      planHash,
      mayNotExecute: [],
      at: clock.now,
    },
  ];
  await r.upgrades.become({ ...record, rev: record.rev + 1 }, { phase: 'notice', noticeUntil, approvals });
  const later = await startOf(inDays(30));
  for (const time of ['T00:00', 'T00:00:00+08:00']) expect(await startOf(inDays(30) + time)).toBe(later);
  const earlier = await startOf(inDays(1));
  expect(earlier).toBeGreaterThanOrEqual(noticeUntil);
  expect(earlier).toBeLessThan(later);
  expect((await say('ann', 'GET', `/${no}`)).json.postponed).toMatchObject([{ site: 'fleet-one', wave: 1 }]);
  expect(await postpone(inDays(-300))).toMatchObject(refusal('until.range'));
  expect((await postpone('2026-02-30')).status).toBe(422);
});

test('whoever looks at the progress reads why a step at a site does not go on', async () => {
  const { store, clock } = r.world;
  const record = await openUpgrade(store, r.lead, { now: clock.now, name: freshName('plan') });
  await r.upgrades.become(record, begun(clock.now));
  const found = await store.siteUpgrades.get(r.lead, record.no, 'fleet-one');
  if (!found) throw new Error('the site is not there');
  const heldUp = { by: 'upgrade', what: 'U-1', since: Date.UTC(2026, 0, 5, 1) } as const;
  await r.upgrades.becomeSite(found, { state: 'running', heldUp });
  const told = { site: 'fleet-one', heldUp: { ...heldUp, since: '2026-01-05T09:00:00.000+08:00' } };
  expect((await say('ann', 'GET', `/${record.no}/progress`)).json).toMatchObject({ atWork: [told] });
  expect((await say('ann', 'GET', `/${record.no}/sites/fleet-one`)).json).toMatchObject(told);
});

test('who may read an upgrade reads the warnings of the plan it follows; the report has those of every plan', async () => {
  const { store, clock } = r.world;
  const record = await openUpgrade(store, r.lead, { now: clock.now, name: freshName('plan') });
  const at = Date.UTC(2026, 0, 5, 1);
  const words = { message: 'it is rehearsed from 1.0.0 only', remedy: 'rehearse from those, too' };
  const item = { path: '/rehearsal/site', code: 'rehearsal', ...words };
  const before = { planHash: 'before', at: at - 1, total: 0, items: [] };
  await store.upgrades.noteWarnings(record, before);
  expect((await say('ann', 'GET', `/${record.no}`)).json.warnings).toBeUndefined();
  const { planHash } = record;
  await store.upgrades.noteWarnings(record, { planHash, at, total: 1, items: [item] });
  const told = { planHash, at: '2026-01-05T09:00:00.000+08:00', total: 1, items: [item] };
  expect((await say('ann', 'GET', `/${record.no}`)).json).toMatchObject({ warnings: told });
  expect((await say('ann', 'GET', `/${record.no}/report`)).json).toMatchObject({
    warnings: [{ planHash: 'before' }, told],
  });
});

test('of the vendor only engineers and leads operate; what was found leads and QA let pass', async () => {
  const { no } = await openUpgrade(r.world.store, r.lead, {
    now: r.world.clock.now,
    name: freshName('plan'),
  });
  for (const by of ['qiu', 'owen'] as const)
    expect((await say(by, 'POST', `/${no}/start`, {})).status).toBe(403);
  expect((await say('ann', 'POST', `/${no}/accept`, { finding: 'f', reason: 'r' })).status).toBe(403);
  expect((await say('owen', 'GET', `/${no}`)).status).toBe(200);
  expect((await say('bo', 'GET', `/${no}`)).status).toBe(404);
});

test('an owner reads their own part of an upgrade that has other customers too', async () => {
  const { store, clock } = r.world;
  const no = await store.upgrades.nextNumber(r.lead.tenant);
  const opening = anUpgrade({ tenant: r.lead.tenant, no, plan: plan() }, clock.now);
  await store.upgrades.open(r.lead, opening);
  const place = { wave: 1, from: '1.0.0', to: '1.1.0' };
  const sites = [
    { site: 'fleet-one', customer: 'acme', ...place },
    { site: 'secret-plant', customer: 'secret-rival', ...place },
  ];
  await store.siteUpgrades.plan(r.lead.tenant, no, { planHash: opening.plan.hash, sites, reason: 'test' });
  const pages = await Promise.all(['', `/${no}`, `/${no}/sites`].map((path) => say('owen', 'GET', path)));
  expect(pages.map(({ json }) => json)).toMatchObject([
    { items: expect.arrayContaining([expect.objectContaining({ no })]) },
    { isPart: true, sites: { total: 1 } },
    { items: [{ site: 'fleet-one' }] },
  ]);
  expect(JSON.stringify(pages)).not.toContain('secret-');
  for (const path of ['plan', 'report', 'progress'])
    expect((await say('owen', 'GET', `/${no}/${path}`)).status).toBe(404);
  expect((await say('bo', 'GET', `/${no}`)).status).toBe(404);
});

/** The site has got its version; `kind` tells the register, or does not. */
const upgraded = async (no: string, kind: 'done' | 'paused', outcome = 'done') => {
  const { store } = r.world;
  const found = await store.siteUpgrades.get(r.lead, no, 'fleet-one');
  if (!found) throw new Error('the site is not there');
  const next = { seq: found.seq + 1, rev: found.rev + 1, state: outcome, outcome } as const;
  const record = { ...found, ...next, begun: ['install'] };
  await store.siteUpgrades.flush({
    workflowId: record.workflow.id,
    runId: 'r',
    record,
    deliveries: [],
    events: [{ seq: record.seq, kind, at: 5, actor: { id: 'system', kind: 'system' }, data: {} }],
  });
};

test('a retry goes to the sites that have stopped a wave, and never passes them', async () => {
  const { store, clock } = r.world;
  const record = await openUpgrade(store, r.lead, { now: clock.now, name: freshName('plan') });
  const blockers = [
    { step: 'wave 1', finding: 'pilot', reason: 'lots differ', waivable: true, since: clock.now },
  ];
  await r.upgrades.become(record, { ...begun(clock.now), state: 'blocked', blockers });
  const retry = () => say('lei', 'POST', `/${record.no}/retry`, {});
  expect(await retry()).toMatchObject(refusal('site.noneFailed'));
  await upgraded(record.no, 'paused', 'rolled-back');
  expect(await retry()).toMatchObject({ status: 200, json: { blockers: [{ finding: 'pilot' }] } });
  expect((await say('lei', 'GET', `/${record.no}/sites/fleet-one`)).json).toMatchObject({ attempt: 2 });
});

test('what was installed over a release since has to go first', async () => {
  const { store, clock } = r.world;
  const { no } = await openUpgrade(store, r.lead, { now: clock.now, name: freshName('plan') });
  // The register has the version of before, as if another upgrade had brought it.
  await upgraded(no, 'paused');
  for (const path of [`/${no}/sites/fleet-one/rollback`, `/${no}/rollback`])
    expect(await say('lei', 'POST', path, { reason: 'r' })).toMatchObject(refusal('site.newer'));
});

test('of an upgrade that has ended all sites, or those of one wave, are taken back at once', async () => {
  // A finished upgrade changes the site's installed version, which the other tests rely on.
  const shared = r;
  r = await openReasons();
  onTestFinished(async () => {
    await r.close();
    r = shared;
  });
  const { store, clock } = r.world;
  const record = await openUpgrade(store, r.lead, { now: clock.now, name: freshName('plan') });
  const { no } = record;
  await upgraded(no, 'done');
  await r.upgrades.become(record, { ...begun(clock.now), state: 'closed', outcome: 'closed' });
  const back = (body: Body, key?: string) => say('lei', 'POST', `/${no}/rollback`, body, key);
  expect(await say('lei', 'POST', `/${no}/pause`, { reason: 'r' })).toMatchObject(refusal('state.over'));
  expect(await back({ wave: 2, reason: 'r' })).toMatchObject(refusal('site.none'));
  const reason = 'totals are wrong since';
  for (const _ of ['first', 'again']) expect((await back({ reason }, 'key')).status).toBe(200);
  expect((await say('lei', 'GET', `/${no}/sites/fleet-one`)).json).toMatchObject({ rollback: { reason } });
});

test('an accepted risk is listed with who accepted it, when and why', async () => {
  const { store, clock } = r.world;
  const record = await openUpgrade(store, r.lead, { now: clock.now, name: freshName('plan') });
  const data = { finding: 'training', evidence: 'Nobody has taken the course.' };
  const actor = { id: 'qiu', kind: 'person' } as const;
  const events = [
    { seq: record.seq + 1, kind: 'accepted', at: clock.now, actor, data, reason: 'booked for Monday' },
  ] as const;
  const after = { ...record, seq: record.seq + 1, rev: record.rev + 1 };
  await store.upgrades.flush({
    workflowId: record.workflow.id,
    runId: 'run',
    record: after,
    events: [...events],
    deliveries: [],
  });
  expect((await say('qiu', 'GET', `/${record.no}/risks`)).json.items).toEqual([
    { ...data, by: 'qiu', at: new Date(clock.now).toISOString(), reason: 'booked for Monday' },
  ]);
});
