/** Why a step at a site does not go on is there to be read within seconds, and gone once it does: real server, real store. */
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { siteSteps } from '@perennial/activities/delivery/site-upgrade/create';
import { siteRecords } from '@perennial/activities/delivery/site-upgrade/record';
import { siteUpgradeWorkflow } from '@perennial/definitions/delivery/site-upgrade/contract';
import type { SiteUpgradeInput } from '@perennial/definitions/delivery/site-upgrade/state';
import { registers } from '@perennial/domain/customers/register/schema';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { SshLogin, TargetRef } from '@perennial/domain/delivery/upgrade/target/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { openStore } from '@perennial/features/open-store';
import type { Store } from '@perennial/features/store';
import { siteUpgradeWorkflowId } from '@perennial/temporal/ids';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { freshDatabase, freshName, temporalAddress } from '@perennial/testkit/stack/fresh';
import { Context } from '@temporalio/activity';
import type { WorkflowHandle } from '@temporalio/client';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { scriptedWorkers } from './testing/scripted-workers.ts';
import { waitFor } from './testing/wait-for.ts';

vi.setConfig({ testTimeout: 170_000 });

const tenant = freshName('north');
const scope: Scope = { tenant, actor: systemActor, requestId: 'test' };
/** Its pre-flight is under way until the site's folder is removed. */
const slow = 'while test -d "$PWD"; do sleep 0.1; done';
const plan = aPlan({ checks: [{ id: 'ready', probe: { kind: 'command', run: slow } }] });
const sshKey = generateKeyPairSync('rsa', {
  modulusLength: 2048,
  publicKeyEncoding: { type: 'pkcs1', format: 'pem' },
  privateKeyEncoding: { type: 'pkcs1', format: 'pem' },
}).privateKey;

let home: string;
let store: Store;
const started: WorkflowHandle[] = [];
let workers: Awaited<ReturnType<typeof scriptedWorkers>>;
beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'perennial-held-up-'));
  store = openStore({ uri: freshDatabase(), masterKey: randomBytes(32) });
  await store.ensureIndexes();
  const acme = registers.customers.parse({ id: 'acme', name: 'Acme' });
  await store.registers.put(scope, 'customers', [acme], undefined);
  const origin = () => {
    const { workflowExecution } = Context.current().info;
    return { workflowId: workflowExecution?.workflowId ?? '', runId: workflowExecution?.runId ?? '' };
  };
  const connectors = {
    commands: {},
    siteAllow: [{ target: '127.0.0.1' }],
    siteFolders: [{ target: home }],
    resolveSecret: async () => sshKey,
    agentBox: ({ site, agent }: { site: string; agent: string }) => ({
      give: (task: Parameters<Store['agentTasks']['give']>[2]) =>
        store.agentTasks.give(tenant, { agent, site }, task),
      look: (task: string) => store.agentTasks.look(tenant, task),
    }),
  };
  workers = await scriptedWorkers(temporalAddress(), 'held-up', {
    flow: siteRecords({ store, now: Date.now, origin }),
    io: siteSteps({ store, connectors }),
  });
});
afterAll(async () => {
  for (const handle of started) await handle.terminate('seen');
  await workers?.stop();
  await store?.close();
  await rm(home, { recursive: true, force: true });
});

const week = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];
const enter = (id: string, target: TargetRef) => {
  const maintenance = { weekly: [{ days: week, from: '00:00', to: '24:00' }] };
  const site = registers.sites.parse({ id, name: id, customer: 'acme', target, maintenance });
  return store.registers.put(scope, 'sites', [site], 'for the test');
};

/** An upgrade that is planned at the site, and what its record says there. */
const plannedAt = async (site: string) => {
  const no = await store.upgrades.nextNumber(tenant);
  const opening = anUpgrade({ tenant, no, customer: 'acme', plan });
  await store.upgrades.open(scope, opening);
  const place = { site, customer: 'acme', wave: 1, from: '1.0.0', to: '1.1.0' };
  const planned = { planHash: opening.plan.hash, sites: [place], reason: 'as planned' };
  await store.siteUpgrades.plan(tenant, no, planned);
  const read = async (): Promise<SiteUpgrade> => {
    const found = await store.siteUpgrades.get(scope, no, site);
    if (!found) throw new Error(`${no} has no site ${site}`);
    return found;
  };
  const start = async () => {
    const workflowId = siteUpgradeWorkflowId(tenant, no, site);
    const input: SiteUpgradeInput = {
      tenant,
      upgrade: no,
      site,
      parent: { workflowId: 'none' },
      isFree: true,
      order: { name: 'begin' },
    };
    const of = { workflowId, taskQueue: workers.taskQueue, args: [input] };
    const handle = await workers.client.workflow.start(siteUpgradeWorkflow, of);
    started.push(handle);
  };
  return { no, read, start };
};

/** It goes on, and has not ended: what it was held up by is no longer told. */
const goesOn = async ({ read }: Awaited<ReturnType<typeof plannedAt>>) => {
  await waitFor('the step to go on', async () => (await read()).heldUp === undefined);
  expect(await read()).toMatchObject({ state: 'running', stage: 'pre-flight', steps: [], blockers: [] });
};

const local = (folder: string): TargetRef => ({ kind: 'script', folder, facts: 'echo version=1.0.0' });

test.concurrent('another upgrade is at work at the site', async () => {
  const site = freshName('site');
  await enter(site, local(home));
  const [first, second] = [await plannedAt(site), await plannedAt(site)];
  await store.siteUpgrades.claim({ tenant, upgrade: first.no, site });
  await second.start();
  await waitFor('the reason', async () => (await second.read()).heldUp !== undefined);
  expect((await second.read()).heldUp).toEqual({
    by: 'upgrade',
    what: first.no,
    since: expect.any(Number),
  });
  const record = await first.read();
  await store.siteUpgrades.flush({
    workflowId: record.workflow.id,
    runId: 'none',
    events: [],
    deliveries: [],
    record: { ...record, state: 'skipped', outcome: 'skipped', rev: record.rev + 1 },
  });
  await goesOn(second);
});

test.concurrent('the host of the site refuses the connection', async () => {
  const site = freshName('site');
  const ssh: SshLogin = {
    host: '127.0.0.1',
    port: 1,
    user: 'erp',
    key: 'secret:SSH',
    hostKey: 'ssh-ed25519 AAAA',
  };
  await enter(site, { kind: 'script', folder: home, ssh });
  const upgrade = await plannedAt(site);
  await upgrade.start();
  await waitFor('the reason', async () => (await upgrade.read()).heldUp !== undefined);
  expect((await upgrade.read()).heldUp).toMatchObject({
    by: 'site',
    what: expect.stringContaining('erp@127.0.0.1:1: connect ECONNREFUSED'),
  });
  await enter(site, local(home));
  await goesOn(upgrade);
});

test.concurrent('the agent of the site is silent: told before it is given up', async () => {
  const site = freshName('site');
  await enter(site, { kind: 'agent', id: site });
  const { agent } = await store.agents.register(scope, { id: site, site, customer: 'acme' });
  const upgrade = await plannedAt(site);
  await upgrade.start();
  await waitFor('the reason', async () => (await upgrade.read()).heldUp !== undefined);
  expect((await upgrade.read()).heldUp).toMatchObject({
    by: 'site',
    what: expect.stringContaining('agent'),
    whatCode: 'site.agentSilent',
  });
  const tasks = await store.agentTasks.take(agent, []);
  expect(tasks).toHaveLength(1);
  await goesOn(upgrade);
});
