/** One upgrade of a simulated fleet, from its signature to its end. */
import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { aPlan } from '@perennial/domain/delivery/upgrade/testing/a-plan';
import { type Actor, type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import { startUpgrade } from '@perennial/temporal/start-upgrade';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { seedFleet } from '@perennial/testkit/flow/fleet';
import type { Client } from '@temporalio/client';

export type Upgraded = { tenant: string; no: string; sites: string[]; waves: number; seconds: number };

const step = (id: string) => ({ id, run: `./${id}`, undo: `./${id} undo`, timeoutMs: 60_000 });

/** Eight steps at each site, the checks around them apart. */
const recipe: UpgradePlan['recipe'] = {
  backup: step('backup'),
  restoreCheck: step('restore-check'),
  drain: step('drain'),
  snapshot: step('snapshot'),
  apply: [step('install'), step('configure')],
  migrate: [step('schema'), step('start')],
};

/** Rejects once nothing goes on by itself any more: nobody is there who could decide. */
const untilStuck = async (
  { store }: { store: Store },
  scope: Scope,
  no: string,
  signal: AbortSignal,
): Promise<never> => {
  for (;;) {
    await wait(3_000, undefined, { signal });
    const { items: blocked } = await store.siteUpgrades.list(scope, no, { state: 'blocked', limit: 200 });
    const run = await store.upgrades.get(scope, no);
    const { blockers = [], waves = [] } = run ?? {};
    const open = waves.reduce((sum, { state, sites }) => sum + (state === 'running' ? sites.open : 0), 0);
    if (blockers.length === 0 && (blocked.length === 0 || blocked.length < open)) continue;
    const why = [...blockers, ...blocked.flatMap((site) => site.blockers)].map(({ reason }) => reason);
    throw new Error(`${no} waits for people, ${blocked.length} sites of it: ${[...new Set(why)].join('; ')}`);
  }
};

const lead: Actor = { id: 'lei', kind: 'person', role: 'lead', name: 'Lei' };

/** A vendor of its own each time: whoever was upgraded once has the release. */
export const upgradeFleet = async (
  { client, store, queue }: { client: Client; store: Store; queue: string },
  { count, wave }: { count: number; wave: number },
): Promise<Upgraded> => {
  const tenant = `bench-${randomUUID().slice(0, 8)}`;
  const scope: Scope = { tenant, actor: systemActor, requestId: 'bench' };
  const sites = Array.from({ length: count }, (_, i) => `site-${`${i + 1}`.padStart(4, '0')}`);
  const acme = { id: 'acme', name: 'Acme', tier: 'standard' as const, locale: 'en' as const, contacts: [] };
  await store.registers.put(scope, 'customers', [acme], undefined);
  await seedFleet(store, scope, Date.now(), sites);
  const plan = aPlan({
    select: { sites },
    rehearsal: { site: 'fleet-staging' },
    recipe,
    waves: Array.from({ length: Math.ceil(count / wave) }, (_, i) => ({
      name: `wave ${i + 1}`,
      take: { count: wave },
      parallel: wave,
    })),
  });
  const no = 'U-1001';
  const opening = anUpgrade({ tenant, customer: 'acme', no, plan });
  await store.upgrades.open(scope, opening);
  const { record } = opening;
  await startUpgrade(client, { record, taskQueue: `${queue}-flow` });
  const run = client.workflow.getHandle(record.workflow.id);
  const head = { id: randomUUID(), actor: lead, receivedAt: Date.now(), requestId: 'bench' };
  await run.executeUpdate('start', { args: [{ ...head, name: 'start', body: {} }] });
  const over = new AbortController();
  const approval = async (): Promise<string> => {
    while (!over.signal.aborted) {
      const { approvals } = await run.query<UpgradeRecord>('record');
      const asked = approvals.find(({ state }) => state === 'pending');
      if (asked) return asked.no;
      await wait(50);
    }
    throw new Error(`${no} is not waited for any more`);
  };
  const stuck = untilStuck({ store }, scope, no, over.signal).catch(async (e: unknown) => {
    // Nobody waits for its end any more, and neither may the client.
    if (!over.signal.aborted) await run.terminate('it waits for people, and there are none');
    over.abort();
    throw e;
  });
  const gate = client.workflow.getHandle(`approval/${tenant}/${await Promise.race([approval(), stuck])}`);
  // The upgrade tells of it before it runs.
  while (
    !(await gate.describe().then(
      () => true,
      () => false,
    ))
  )
    await wait(20);
  const began = performance.now();
  await gate.executeUpdate('sign', { args: [{ signature: 'qiu', requestId: 'bench' }] });
  const result: Promise<{ outcome?: string }> = run.result();
  const ended = await Promise.race([result, stuck]);
  over.abort();
  const seconds = (performance.now() - began) / 1_000;
  if (ended.outcome !== 'closed') throw new Error(`${no} ended as ${ended.outcome}`);
  return { tenant, no, sites, waves: plan.waves.length, seconds };
};
