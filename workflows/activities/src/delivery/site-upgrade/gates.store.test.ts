/**
 * Runs each check of a site upgrade with real folders and scripts: a healthy site passes and corruption is detected.
 */
import { createHash } from 'node:crypto';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Bounded, SiteAnswer } from '@perennial/definitions/delivery/site-upgrade/activities';
import { aRelease } from '@perennial/domain/delivery/release/testing/a-release';
import { planHash as planHashOf } from '@perennial/domain/delivery/upgrade/plan/hash';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { SiteOutcome } from '@perennial/domain/delivery/upgrade/site/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import type { GateApproval } from '@perennial/domain/platform/flow/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { aTicket } from '@perennial/testkit/flow/a-ticket';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { freshDatabase, freshName } from '@perennial/testkit/stack/fresh';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { asActivity } from '../migration/testing/as-activity.ts';
import { siteSteps } from './create.ts';
import { siteRecords } from './record.ts';

const tenant = freshName('north');
const scope: Scope = { tenant, actor: systemActor, requestId: 'test' };
const says = (file: string) => ({ kind: 'command', run: `cat ${file}` }) as const;
const plan: UpgradePlan = aPlan({
  version: 1,
  preflight: { freeBytes: 1 },
  recipe: {
    ...aPlan().recipe,
    apply: [
      {
        id: 'install',
        run: 'echo x >> installed; test ! -e full-disk',
        undo: 'rm installed',
        timeoutMs: 60_000,
      },
    ],
  },
  checks: [{ id: 'speed', probe: says('speed'), expect: { max: 900 }, baseline: { maxIncreasePct: 50 } }],
  regression: [{ id: 'functions', probe: says('functions'), expect: { equals: 'passed' } }],
  invariants: [{ id: 'stock', probe: says('stock') }],
});

const schema = { id: 'mended-schema', run: './schema 2', undo: './schema 2 undo', timeoutMs: 60_000 };
const mended: UpgradePlan = { ...plan, select: {}, recipe: { ...plan.recipe, migrate: [schema] } };
const origin = { workflowId: 'w', runId: 'r' };

let store: Store;
let home: string;
beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'perennial-gates-'));
  store = openStore({ uri: freshDatabase() });
  await store.ensureIndexes();
  const acme = { id: 'acme', name: 'Acme', tier: 'standard', locale: 'en' } as const;
  await store.registers.put(scope, 'customers', [{ ...acme, contacts: [] }], undefined);
});
afterAll(async () => {
  await store.close();
  await rm(home, { recursive: true });
});

const sound = { version: '1.0.0', speed: '100', functions: 'passed', stock: '41' };

/** A fresh site. `put` writes the files that its scripts read. */
const openSite = async (of: UpgradePlan = plan) => {
  const folder = await mkdtemp(join(home, 'site-'));
  const put = (files: Partial<typeof sound> & Record<string, string>) =>
    Promise.all(Object.entries(files).map(([name, text]) => writeFile(join(folder, name), text)));
  await put(sound);
  const site = freshName('site');
  const target = { kind: 'script', folder, facts: 'echo version=$(cat version)' } as const;
  const row = { id: site, name: site, customer: 'acme', timeZone: 'Asia/Shanghai', modules: [], target };
  await store.registers.put(scope, 'sites', [row], 'a test');
  const no = await store.upgrades.nextNumber(tenant);
  const opening = anUpgrade({ tenant, no, plan: of, customer: 'acme' });
  await store.upgrades.open(scope, opening);
  const { hash: planHash } = opening.plan;
  const place = { site, customer: 'acme', wave: 1, from: '1.0.0', to: '1.1.0' };
  await store.siteUpgrades.plan(tenant, no, { planHash, sites: [place], reason: 'planned' });
  const steps = siteSteps({
    store,
    connectors: {
      commands: {},
      siteAllow: [],
      siteFolders: [{ target: home }],
      resolveSecret: async (name) => {
        throw new Error(`there is no secret ${name}`);
      },
    },
  });
  const records = siteRecords({ store, now: Date.now, origin: () => origin });
  const bounded = (): Bounded => ({
    tenant,
    upgrade: no,
    site,
    planHash,
    attempt: 1,
    key: '1',
    givenAt: Date.now(),
    timeoutMs: 60_000,
  });
  return {
    site,
    put,
    folder,
    /** Replaces the upgrade's plan, while this site keeps the old one. */
    replan: async (state: GateApproval<'plan'>['state'] = 'pending'): Promise<void> => {
      const hash = planHashOf(mended);
      const given = { hash, plan: mended, text: JSON.stringify(mended) };
      await store.upgrades.putPlan(scope, given, { no, reason: 'the migration is mended' });
      const run = await store.upgrades.get(scope, no);
      if (!run) throw new Error(`${no} is not there`);
      const about = { gate: 'plan', attempt: 2, no: `${no}.plan.2`, policy: 'p', at: 1 } as const;
      const approvals = [{ ...about, planHash: hash, state, mayNotExecute: [] }];
      const record = { ...run, planHash: hash, phase: 'rollout', approvals, rev: run.rev + 1 } as const;
      await store.upgrades.flush({ ...origin, record, events: [], deliveries: [] });
    },
    end: async (outcome: SiteOutcome): Promise<void> => {
      const before = await store.siteUpgrades.get(scope, no, site);
      if (!before) throw new Error(`${site} is not planned`);
      const record = { ...before, state: outcome, outcome, rev: before.rev + 1 };
      await store.siteUpgrades.flush({ ...origin, record, events: [], deliveries: [] });
    },
    takeUp: () => records.openSite({ tenant, upgrade: no, site }),
    preflight: () => asActivity(() => steps.preflight({ ...bounded(), from: '1.0.0' })),
    measure: (change) => asActivity(() => steps.measureInvariants({ ...bounded(), change })),
    run: (step, more) => asActivity(() => steps.runStep({ ...bounded(), step, direction: 'run', ...more })),
    compare: (change) => asActivity(() => steps.compareData({ ...bounded(), change, before: {} })),
    install: () => asActivity(() => steps.runStep({ ...bounded(), step: 'install', direction: 'run' })),
    verify: () =>
      asActivity(() =>
        steps.verifySite({
          ...bounded(),
          version: '1.1.0',
          baseline: { speed: '100' },
          before: { stock: '41' },
        }),
      ),
    watch: () =>
      asActivity(() => steps.watchSite({ ...bounded(), version: '1.1.0', baseline: { speed: '100' } })),
  };
};
type Site = Awaited<ReturnType<typeof openSite>>;

const verdicts = ({ results }: SiteAnswer) => Object.fromEntries(results.map((one) => [one.id, one.verdict]));
/** The results that did not pass. */
const seenIn = (answer: SiteAnswer): string[] =>
  answer.results.filter(({ verdict }) => verdict !== 'passed').map(({ id, verdict }) => `${id} ${verdict}`);

test('an artefact that is not the one of the release is not installed', async () => {
  const sha256 = createHash('sha256').update('new code').digest('hex');
  const release = { ...plan.release, artefacts: [{ name: 'erp.tar', sha256 }] };
  await store.releases.put(scope, aRelease({ ...release, from: '>=1.0.0' }), undefined);
  const run = 'printf %s "$PERENNIAL_SHA256SUMS" | sha256sum -c';
  const recipe = { ...plan.recipe, apply: [{ id: 'install', run, undo: 'true', timeoutMs: 60_000 }] };
  const site = await openSite({ ...plan, recipe });
  await site.put({ 'erp.tar': 'new code' });
  expect(seenIn(await site.install())).toEqual([]);
  const other = await openSite({ ...plan, recipe });
  await other.put({ 'erp.tar': 'other code' });
  expect(seenIn(await other.install())).toEqual(['install failed']);
});

const invariant = (probe) => ({ invariants: [{ id: 'stock', probe }] });
const recipeWith = (name, run) => ({
  recipe: { ...plan.recipe, [name]: { id: name, run, timeoutMs: 60_000 } },
});

test.each([
  [
    1,
    'an SQL invariant without a database',
    invariant({ kind: 'sql', query: 'SELECT 1' }),
    ['site.invariant.stock failed'],
  ],
  [
    1,
    'an invariant whose program is missing',
    invariant({ kind: 'command', run: './absent' }),
    ['site.invariant.stock failed'],
  ],
  [2, 'an invariant that fails', invariant(says('closed')), ['site.invariant.stock failed']],
  [2, 'a syntax error', recipeWith('backup', 'if true'), ['site.syntax failed']],
  [2, 'a missing prerequisite', recipeWith('prerequisites', 'false'), ['site.prerequisites failed']],
  [2, 'another version', recipeWith('version', 'echo 0.9.0'), ['site.version failed']],
  [2, 'a failing version command', recipeWith('version', 'echo 1.0.0; false'), ['site.version inconclusive']],
])('the pre-flight of a version %i plan with %s', async (version, _, parts, open) => {
  expect(seenIn(await (await openSite({ ...plan, version, ...parts })).preflight())).toEqual(open);
});

test('a healthy site passes every check and records its baseline', async () => {
  const site = await openSite();
  const before = await site.preflight();
  expect(verdicts(before)).toEqual({
    'site.version': 'passed',
    'site.space': 'passed',
    'site.tickets': 'passed',
    'speed': 'passed',
    'site.test': 'passed',
  });
  expect([before.measured, (await site.measure()).measured]).toEqual([{ speed: '100' }, { stock: '41' }]);
  expect(seenIn(await site.install())).toEqual([]);
  await site.put({ version: '1.1.0' });
  expect(verdicts(await site.verify())).toEqual({
    'site.version': 'passed',
    'speed': 'passed',
    'functions': 'passed',
    'stock': 'passed',
  });
  expect(seenIn(await site.watch())).toEqual([]);
});

test.each<[string, (site: Site) => Promise<unknown>, string[]]>([
  ['another version', ({ put }) => put({ version: '0.9.0' }), ['site.version failed']],
  ['a site that does not say its version', ({ put }) => put({ version: '' }), ['site.version inconclusive']],
  ['a slow system', ({ put }) => put({ speed: '1000' }), ['speed failed']],
  ['a check that cannot be taken', ({ folder }) => rm(join(folder, 'speed')), ['speed inconclusive']],
  [
    'an open P1',
    async ({ site }) => {
      const { record, event } = aTicket({ tenant });
      const start = { workflowId: `ticket/${tenant}/${record.no}`, input: {} };
      await store.tickets.open(scope, { record: { ...record, site }, event, start });
    },
    ['site.tickets failed'],
  ],
  ['a plan that was replaced meanwhile', ({ replan }) => replan(), ['site.plan failed']],
])('before anything is touched: %s', async (_, corrupt, seen) => {
  const site = await openSite();
  await corrupt(site);
  expect(seenIn(await site.preflight())).toEqual(seen);
});

test('a release that was withdrawn begins at no other site', async () => {
  const release = { ...plan.release, version: '1.1.1' };
  const site = await openSite({ ...plan, release });
  await store.releases.put(scope, aRelease({ ...release, from: '>=1.0.0' }), undefined);
  expect(seenIn(await site.preflight())).toEqual([]);
  await store.releases.withdraw(scope, release, 'it loses lots');
  expect((await site.preflight()).results).toContainEqual(
    expect.objectContaining({ id: 'site.release', verdict: 'failed', isBinding: true }),
  );
});

test('a version mismatch cannot be waived', async () => {
  const site = await openSite();
  await site.put({ version: '1.0.1' });
  expect((await site.preflight()).results[0]).toMatchObject({ id: 'site.version', isBinding: true });
  await site.put({ version: '' });
  expect((await site.preflight()).results[0]).not.toHaveProperty('isBinding');
});

test('a disk with less room than the plan asks for is seen', async () => {
  const site = await openSite({ ...plan, preflight: { freeBytes: 2 ** 52 } });
  expect(seenIn(await site.preflight())).toEqual(['site.space failed']);
});

test.each<[string, (site: Site) => Promise<unknown>, string[]]>([
  ['the old version', ({ put }) => put({ version: '1.0.0' }), ['site.version failed']],
  ['half as slow again', ({ put }) => put({ speed: '151' }), ['speed failed']],
  ['a function that is gone', ({ put }) => put({ functions: 'not so: totals' }), ['functions failed']],
  ['one piece less in stock', ({ put }) => put({ stock: '40' }), ['stock failed']],
  ['stock nobody can count', ({ folder }) => rm(join(folder, 'stock')), ['stock inconclusive']],
])('after the upgrade: %s', async (_, corrupt, seen) => {
  const site = await openSite();
  await site.put({ version: '1.1.0' });
  await corrupt(site);
  expect(seenIn(await site.verify())).toEqual(seen);
});

test('while it soaks: a system that becomes slow', async () => {
  const site = await openSite();
  await site.put({ version: '1.1.0', speed: '400' });
  expect(seenIn(await site.watch())).toEqual(['speed failed']);
});

test('invariants that cannot be measured before cannot be compared later', async () => {
  const site = await openSite();
  await rm(join(site.folder, 'stock'));
  expect(seenIn(await site.measure())).toEqual(['stock inconclusive']);
});

test('a failed step is reported and not re-run on a repeated call', async () => {
  const site = await openSite();
  await site.put({ 'full-disk': '' });
  for (let i = 0; i < 2; i += 1) expect(seenIn(await site.install())).toEqual(['install failed']);
  expect(await readFile(join(site.folder, 'installed'), 'utf8')).toBe('x\n');
});

test('a rolled-back site is retried with the new plan once that is signed', async () => {
  const site = await openSite();
  await site.end('rolled-back');
  await site.replan();
  expect((await site.takeUp()).renewal).toEqual({ refusal: 'plan.unsigned' });
  await site.replan('executing');
  const { record, terms, renewal } = await site.takeUp();
  expect(renewal).toMatchObject({ planHash: planHashOf(mended), terms: { migrate: [{ id: schema.id }] } });
  // The site keeps its plan until it is retried.
  expect([record.planHash, terms.migrate[0]?.id]).toEqual([planHashOf(plan), plan.recipe.migrate[0]?.id]);
});

test('an upgraded site keeps its plan for a later rollback', async () => {
  const site = await openSite();
  await site.end('done');
  await site.replan('executing');
  const { record, renewal } = await site.takeUp();
  expect([record.planHash, renewal]).toEqual([planHashOf(plan), undefined]);
});

test('a step that does not pass fails its activity, and carries its answer', async () => {
  const site = await openSite();
  await site.put({ 'full-disk': '' });
  await expect(site.run('install', { failsVisibly: true })).rejects.toMatchObject({
    message: 'install: failed',
    nonRetryable: true,
    details: [{ results: [{ verdict: 'failed' }] }],
  });
});

test('a failed dump that a version 1 pipe hides is no backup of discarded data', async () => {
  const backup = { id: 'backup', run: 'no_such_dump | gzip > backup.gz', timeoutMs: 60_000 };
  const site = await openSite({ ...plan, recipe: { ...plan.recipe, backup } });
  expect((await site.run('backup')).results).toMatchObject([{ verdict: 'passed' }]);
  expect((await site.run('backup', { attempt: 2, savesLoss: true })).results).toMatchObject([
    { verdict: 'failed' },
  ]);
});

test.each([
  [1, { verdict: 'passed', warning: true }],
  [2, { verdict: 'failed' }],
])('a restore is verified only if nothing differs, declared or not (version %i)', async (version, result) => {
  const site = await openSite({
    ...plan,
    version,
    invariants: [],
    data: { folders: ['files'] },
    mayChange: { files: ['*'] },
  });
  await mkdir(join(site.folder, 'files'));
  expect((await site.compare('restore')).comparison.verdict).toBe('inconclusive');
  await site.measure('upgrade');
  expect((await site.compare('restore')).comparison.verdict).toBe('passed');
  await site.put({ 'files/left-over': '' });
  expect((await site.compare('upgrade')).results[0].evidence).toContain('Only declared');
  expect(await site.compare('restore')).toMatchObject({
    results: [result],
    comparison: { verdict: 'failed' },
  });
});
