/** Years of upgrades at one site, with real backups, a real agent and the daily task. */
import { execFileSync } from 'node:child_process';
import { builtInSteps } from '@perennial/domain/delivery/site-data/steps';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { aSite } from '@perennial/domain/delivery/upgrade/testing/a-site';
import { createLogger } from '@perennial/service-kit/logger';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { expect, onTestFinished, test } from 'vitest';
import { aSiteAgent } from '../../testing/site-agents.ts';
import { morning, openWorld } from '../../testing/world.ts';
import { jobs } from './jobs.ts';

const id = 'acme-shanghai';
const day = 86_400_000;
const data = { folders: ['files'] };
const flush = (repository, record) =>
  repository.flush({
    workflowId: 'w',
    runId: 'r',
    record: { ...record, rev: record.rev + 1 },
    events: [],
    deliveries: [],
  });

const openSite = async (kind) => {
  const world = await openWorld(() => ({ lookMs: 30 }));
  const agent = await aSiteAgent(world);
  onTestFinished(() => agent.close().then(world.close));
  const { store } = world;
  const scope = world.scopeOf('lead');
  const { folder } = agent;
  const sh = (input) => execFileSync('bash', { cwd: folder, input, encoding: 'utf8' }).trim();
  const target = kind === 'agent' ? { kind, id: agent.id } : { kind, folder };
  const installed = [{ product: aPlan().release.product, version: '1.3.0' }];
  const connectors = {
    siteAllow: [],
    siteFolders: [{ target: folder }],
    agentBox: (box) => ({
      give: (task) => store.agentTasks.give('north', box, task),
      // Waits for the answer, which saves the worker's poll interval.
      look: async (task) => {
        const look = () => store.agentTasks.look('north', task);
        await expect.poll(look, { interval: 20, timeout: 30_000 }).toHaveProperty('answer');
        return look();
      },
    }),
  };
  const deps = {
    store,
    connectors,
    now: () => morning,
    logger: createLogger('worker', 'silent'),
  };
  const get = async (path) => (await world.as('lead', 'GET', `/v1/${path}`)).json;
  return {
    world,
    agent,
    sh,
    get,
    copies: () => sh(`cd perennial-backups/${id}; echo */*/`),
    upgrade: async (n, outcome, state = 'executing') => {
      const [no, at] = [`U-${n}`, morning - (100 - n) * day];
      const plan = {
        ...aPlan(),
        title: no,
        data,
        artefacts: [{ name: 'app', sha256: 'a'.repeat(64), bytes: 1 }],
      };
      const opening = anUpgrade({ no, plan }, at);
      const { planHash } = opening.record;
      await store.upgrades.open(scope, opening);
      const approval = {
        gate: 'plan',
        attempt: 1,
        no: `${no}.plan.1`,
        policy: 'standard',
        at,
        planHash,
        state,
        mayNotExecute: [],
      };
      await flush(store.upgrades, {
        ...opening.record,
        approvals: [approval],
        state: 'closed',
        outcome: 'closed',
      });
      const save = (env) =>
        sh(
          `PERENNIAL_SITE=${id} PERENNIAL_UPGRADE=${no} PERENNIAL_ATTEMPT=1 ${env}\n${builtInSteps(data).backup.run}`,
        );
      sh(`mkdir -p files .perennial/{artefacts/${planHash.slice(0, 12)},listings/${no}.before.rows}`);
      const results = [{ id: 'backup', verdict: 'passed', evidence: save('') }];
      const record = aSite({
        upgrade: no,
        planHash,
        to: `1.${n}.0`,
        state: outcome,
        outcome,
        openedAt: at,
        updatedAt: at,
      });
      if (outcome === 'rolled-back') {
        const location = save('PERENNIAL_SAFETY_COPY=1').replace('backup=', '');
        const loss = {
          since: at,
          countedAt: at,
          tables: [{ name: 'lot', before: 1, now: 2 }],
          unknown: [],
          backup: location,
        };
        record.safetyCopies = [{ at, location, caveats: [] }];
        record.rollback = {
          cause: 'person',
          reason: 'slow',
          calledAt: at + 1,
          endedAt: at + 2,
          begun: [],
          fromService: true,
          now: true,
          verdict: 'passed',
          loss,
        };
      }
      await flush(store.siteUpgrades, record);
      await store.siteUpgrades.noteEvidence(record, {
        attempt: 1,
        what: `run ${plan.recipe.backup.id}`,
        at,
        results,
      });
    },
    cleanUp: async (days) => {
      const { retention: _, ...site } = await store.registers.get(scope, 'sites', id);
      await store.registers.put(
        scope,
        'sites',
        [{ ...site, target, installed, ...(days && { retention: { days, upgrades: 1 } }) }],
        'test',
      );
      await jobs.tasks.removeExpiredCopies(deps);
      return get(`sites/${id}/retention`);
    },
    requests: async () => (await store.approvals.list(scope, { subject: `retention/${id}`, limit: 9 })).items,
    decide: async (n, state) =>
      flush(store.approvals, { ...(await store.approvals.get(scope, `${id}.remove-copies.${n}`)), state }),
  };
};

test('an agent removes what has expired, and that upgrade can no longer be rolled back', async () => {
  const { world, agent, sh, copies, upgrade, cleanUp } = await openSite('agent');
  for (const n of [1, 2, 3]) await upgrade(n, 'done');
  sh(`mkdir perennial-backups/${id}/U-1/backup-7`);
  const before = copies();
  const rollBack = async (path) =>
    (await world.as('lead', 'POST', `/v1/upgrades/U-1${path}/rollback`, { body: { reason: 'too slow' } }))
      .json.errors[0].code;
  agent.serve();
  await agent.open().facts({ signal: AbortSignal.timeout(30_000) });
  await cleanUp(undefined);
  expect(await rollBack('')).toBe('site.newer');
  await world.store.retention.placeHold(world.scopeOf('administrator'), 'dispute');
  await cleanUp(30);
  expect(copies()).toBe(before);
  await world.store.retention.releaseHold(world.scopeOf('administrator'), 'settled');

  const { items, problems } = await cleanUp(30);
  expect(problems).toEqual([]);
  expect(items.filter(({ removedAt }) => removedAt)).toHaveLength(5);
  expect(copies()).toBe('U-1/backup-7/ U-3/backup-1/');
  expect(sh('ls .perennial/listings; ls .perennial/artefacts | wc -l')).toBe('U-3.before.rows\n2');
  for (const path of ['', `/sites/${id}`]) expect(await rollBack(path)).toBe('site.pastRetention');
});

test('safety copies go only with the owner’s signature for exactly those', async () => {
  const { get, copies, upgrade, cleanUp, requests, decide } = await openSite('script');
  await upgrade(1, 'rolled-back', 'pending');
  expect((await cleanUp(30)).problems).toEqual([expect.stringContaining('signed')]);
  await upgrade(2, 'rolled-back');
  await cleanUp(30);
  await cleanUp(30);
  await decide(1, 'rejected');
  expect((await cleanUp(30)).items.filter(({ state }) => state === 'refused')).toHaveLength(2);
  expect(await requests()).toMatchObject([{ policy: { seats: [{ role: 'customer-owner' }] } }]);
  expect(copies()).toBe('U-1/safety-copy-1/ U-2/backup-1/ U-2/safety-copy-1/');

  await cleanUp(60);
  await upgrade(3, 'rolled-back');
  await cleanUp(60);
  expect(await requests()).toHaveLength(2);
  await decide(2, 'approved');
  expect((await cleanUp(60)).problems).toEqual([]);
  expect(copies()).toBe('U-3/backup-1/ U-3/safety-copy-1/');
  expect(await requests()).toHaveLength(3);
  const [view, report] = [await get(`upgrades/U-1/sites/${id}`), await get('upgrades/U-1/report')];
  expect(view.rollback.loss).not.toHaveProperty('backup');
  for (const { safetyCopies } of [view, report])
    expect(safetyCopies).toMatchObject([
      { removedAt: expect.any(String), caveats: [expect.stringContaining('remove-copies.2')] },
    ]);
});
