/** From a site's verification to its signed pack, with real scripts, the API and signatures. */

import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { followRevalidation } from '@perennial/features/quality/revalidation/actions/follow';
import { loadPack, printablePack } from '@perennial/features/quality/revalidation/queries/pack';
import { requirementStatusAt } from '@perennial/features/quality/revalidation/queries/status';
import { packDocument } from '@perennial/features/quality/revalidation/report/document';
import { aManualTest, aProbe, aSpec, upgraded } from '@perennial/features/quality/revalidation/testing/facts';
import { storedRevalidation } from '@perennial/features/quality/revalidation/testing/stored';
import { openPreventive } from '@perennial/features/testing/preventive';
import { freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, expect, test } from 'vitest';
import { asActivity } from '../migration/testing/as-activity.ts';
import { siteSteps } from './create.ts';
import { testRepeater } from './requirements.ts';

const t = await openPreventive();
const { store, scope } = t;
const home = await mkdtemp(join(tmpdir(), 'perennial-requirements-'));
afterAll(() => Promise.all([t.close(), rm(home, { recursive: true })]));

const deps = { store, connectors: { commands: {}, siteAllow: [], siteFolders: [{ target: home }] } };
const approval = await t.asked({ policy: 'customer' });
await t.sign('owen', approval.no);

const ownersKey = await store.keys.find(t.secretOf('owen'));
await store.keys.authorise(t.world.scopeOf('acme'), ownersKey.id, true, 'my own key');

const client = {
  workflow: {
    getHandle: (workflowId) => ({
      signal: (_, argument) => t.command({ workflowId, ...argument, argument }),
    }),
  },
};

const addSite = async (staging) => {
  const folder = await mkdtemp(join(home, 'site-'));
  const id = freshName('site');
  const target = { kind: 'script', folder, facts: 'echo version=1.1.0' };
  const row = { id, name: id, customer: 'acme', timeZone: 'Asia/Shanghai', modules: [], target, staging };
  const register = (version) =>
    store.registers.put(scope, 'sites', [{ ...row, installed: [{ product: 'erp', version }] }], 'test');
  await register(staging ? '1.0.0' : '1.1.0');
  const answer = (text) => writeFile(join(folder, 'answer'), text);
  await answer('ok');
  return { id, register, answer, has: (file) => existsSync(join(folder, file)) };
};

const open = async (...requirements) => {
  const [staging, site] = [await addSite(true), await addSite(false)];
  const fields = { requirements, checks: [], invariants: [], rehearsal: { site: staging.id } };
  const { no, upgrade, planHash, changeSite } = await storedRevalidation(
    store,
    scope,
    site.id,
    fields,
    t.clock.now,
  );
  const run = await store.upgrades.get(scope, upgrade);
  const approvals = [{ gate: 'plan', no: approval.no, planHash, state: 'executing', mayNotExecute: [] }];
  await store.upgrades.flush({
    workflowId: 'w',
    runId: 'r',
    record: { ...run, approvals, rev: run.rev + 1 },
    events: [],
    deliveries: [],
  });
  const follow = async () => {
    for (const _ of [1, 2])
      await asActivity(() =>
        followRevalidation(
          { ...t.deps, client, repeatTests: testRepeater(deps) },
          { tenant: 'north', id: no },
        ),
      );
    return (await t.say('owen', 'GET', `/v1/revalidations/${no}`)).json;
  };
  return {
    no,
    site,
    staging,
    follow,
    changeSite,
    end: () => changeSite(upgraded(t.clock.now - 1)).then(follow),
    post: (as, step, body) => t.post(as, `/v1/revalidations/${no}/${step}`, body),
    sign: async (decision) => t.sign('owen', (await follow()).editions.at(-1).approval, decision),
    async verify({ id }, change = 'upgrade') {
      const of = {
        tenant: 'north',
        upgrade,
        site: id,
        planHash,
        attempt: 1,
        key: '1',
        givenAt: Date.now(),
        timeoutMs: 60_000,
      };
      const { results } = await asActivity(() =>
        siteSteps(deps).verifySite({ ...of, change, version: '1.1.0', baseline: {}, before: {} }),
      );
      return results.find((one) => one.id === 'site.requirements');
    },
  };
};

const reading = (risk) => aSpec('READ', risk, [aProbe('cat answer')]);

test('a test that writes runs only in the rehearsal, and a clean pack needs only its signature', async () => {
  const writing = aSpec('WRITE', 'high', [aProbe('touch written; echo ok', { writes: true })]);
  const foreign = aSpec('BOHAI', 'high', [aProbe('touch foreign')], { customer: 'bohai' });
  const { no, site, staging, verify, end, sign, follow, changeSite } = await open(
    reading('high'),
    writing,
    foreign,
  );
  for (const one of [staging, site]) expect((await verify(one)).verdict).toBe('passed');
  expect([staging, site].flatMap(({ has }) => [has('written'), has('foreign')])).toEqual([
    true,
    false,
    false,
    false,
  ]);
  expect(await end()).toMatchObject({
    state: 'awaitingSignature',
    isValidated: false,
    tests: [
      { runs: [{ place: { kind: 'site' } }] },
      { runs: [{ place: { kind: 'testSystem', name: staging.id } }] },
    ],
  });
  await sign();
  expect(await follow()).toMatchObject({ state: 'signed', isValidated: true });
  expect((await t.mails(no)).map(({ recipient }) => recipient)).toContain('owen');
  expect(await requirementStatusAt(store, scope, site, 'erp')).toMatchObject({ passed: ['READ', 'WRITE'] });
  await site.register('1.2.0');
  expect((await follow()).isValidated).toBe(false);
  await site.register('1.1.0');
  const rollback = {
    cause: 'person',
    reason: 'labels',
    calledAt: t.clock.now,
    endedAt: t.clock.now + 1,
    verdict: 'passed',
  };
  await changeSite({ state: 'rolled-back', outcome: 'rolled-back', rollback });
  expect((await t.say('owen', 'GET', `/v1/revalidations?site=${site.id}`)).json.items).toMatchObject([
    { isInstalled: false, progress: { conclusion: 'passed' } },
  ]);
  const printable = await printablePack(store, await store.revalidations.get(scope, no));
  expect(packDocument(printable, 'en', { nameOf: () => '' }).status.text).toMatch(/^Passed.*rolled back/);
  expect(await follow()).toMatchObject({ state: 'signed', isValidated: false });
});

test('a high-risk failure fails the verification, and no report or signature makes it a pass', async () => {
  const { site, verify, end, post, sign, follow } = await open(reading('high'));
  await site.answer('wrong');
  expect((await verify(site)).verdict).toBe('failed');
  expect(await verify(site, 'undo')).toBeUndefined();
  await end();
  const report = await post('owen', 'results', { test: 'READ/probe', verdict: 'passed', observed: 'fine' });
  expect(report.json.errors).toMatchObject([{ code: 'measured' }]);
  expect((await post('ann', 'submit')).status).toBe(409);
  await post('ann', 'outcomes', { deviations: ['D1'], outcome: 'we accept it' });
  await post('ann', 'submit');
  await sign();
  expect(await follow()).toMatchObject({
    state: 'signed',
    isValidated: false,
    editions: [{ conclusion: 'failed' }],
  });
});

test('a lower risk only warns, and a repeat keeps the first result', async () => {
  const { site, verify, end, post, follow } = await open(reading('medium'));
  await site.answer('wrong');
  expect(await verify(site)).toMatchObject({ verdict: 'passed', warning: true });
  await end();
  await site.answer('ok');
  await post('ann', 'repeat');
  expect(await follow()).toMatchObject({
    state: 'open',
    progress: { conclusion: 'passedWithDeviations', openDeviations: 1 },
    tests: [{ runs: [{ verdict: 'failed' }, { verdict: 'passed' }] }],
  });
});

test('a manual test reaches its role, and one that writes needs a test system with the version', async () => {
  const { no, site, staging, end, post } = await open(aSpec('M', 'high', [aManualTest({ writes: true })]));
  const report = (as, testSystem) =>
    post(as, 'results', { test: 'M/manual', verdict: 'passed', observed: 'L-7', testSystem });
  expect((await report('owen', 'Test')).status).toBe(409);
  await end();
  expect((await t.mails(no)).map(({ recipient }) => recipient)).toContain('owen');
  expect((await t.say('owen', 'GET', '/v1/inbox')).json.items).toContainEqual(
    expect.objectContaining({ no, action: 'verify' }),
  );
  expect((await post('ann', 'submit')).json.errors).toMatchObject([{ path: '/remark' }]);
  expect([(await report('lei', 'Test')).status, (await report('bo', 'Test')).status]).toEqual([403, 404]);
  for (const system of [undefined, '生产系统', site.id, 'acme-shanghai', staging.id])
    expect((await report('owen', system)).json.errors).toMatchObject([{ path: '/testSystem' }]);
  await staging.register('1.1.0');
  await Promise.all([report('owen', staging.id), report('owen', staging.id)]);
  expect((await report('owen', staging.id)).json).toMatchObject({
    progress: { conclusion: 'passed' },
    tests: [{ runs: [{ by: 'Printed owen' }] }],
  });
});

test('a later result stops the signature of a submitted pack, and leaves a signed one unchanged', async () => {
  const { no, end, post, sign, follow } = await open(aSpec('M', 'high', [aManualTest()]));
  const report = (verdict, observed) => post('owen', 'results', { test: 'M/manual', verdict, observed });
  await end();
  await report('passed', 'L-7');
  const [{ approval: first }] = (await post('owen', 'submit')).json.editions;
  expect((await report('passed', 'L-8')).json.isStale).toBe(true);
  expect((await t.sign('owen', first)).json.detail).toContain('have changed');
  expect(await follow()).toMatchObject({ state: 'open', editions: [{ ended: { how: 'withdrawn' } }] });
  await post('owen', 'submit');
  await sign();
  expect((await follow()).isValidated).toBe(true);
  expect((await report('failed', 'L-9')).json).toMatchObject({ state: 'open', isValidated: false });
  expect((await report('passed', 'L-10')).json.isValidated).toBe(false);
  const { pack } = await loadPack(store, await store.revalidations.get(scope, no), 2);
  expect(pack).toMatchObject({ conclusion: 'passed', deviations: [] });
});
