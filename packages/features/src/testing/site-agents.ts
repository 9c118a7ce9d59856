/** Agents at sites, in this process: they speak to intake as they do from behind a firewall, by HTTP messages alone. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type AgentOptions, serveAgent } from '@perennial/connectors/upgrade/agent/serve';
import { agentTarget } from '@perennial/connectors/upgrade/agent/target';
import { journalTarget } from '@perennial/connectors/upgrade/journal/open';
import type { UpgradeTarget } from '@perennial/connectors/upgrade/ports';
import { localShell } from '@perennial/connectors/upgrade/shell/local';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { anUpgrade } from '@perennial/testkit/flow/an-upgrade';
import { freshName } from '@perennial/testkit/stack/fresh';
import type { World } from './world.ts';

const site = 'acme-shanghai';

/** The plan of a run, signed or not: agents are shown what is signed, and nothing else. */
export const approve = async (
  { store, scopeOf }: World,
  plan: UpgradePlan,
  state: 'pending' | 'executing' = 'executing',
): Promise<void> => {
  const no = await store.upgrades.nextNumber('north');
  const opening = anUpgrade({ tenant: 'north', no, plan });
  await store.upgrades.open(scopeOf('lead'), opening);
  const { planHash, rev } = opening.record;
  const about = { gate: 'plan', attempt: 1, no: `${no}.plan.1`, policy: 'standard', at: 1 } as const;
  const approvals = [{ ...about, planHash, state, mayNotExecute: [] }];
  const record = { ...opening.record, approvals, rev: rev + 1 };
  await store.upgrades.flush({ workflowId: 'w', runId: 'r', record, events: [], deliveries: [] });
};

/** Registers an agent and gives it a folder; `serve` starts it. */
export const aSiteAgent = async (world: World, own: { secret?: string; facts?: string } = {}) => {
  const { store, clock, scopeOf } = world;
  const id = freshName('agent').toLowerCase();
  const scope = scopeOf('lead');
  const { privateKey: key, vendorKey } = await store.agents.register(scope, { id, site, customer: 'acme' });
  const folder = await mkdtemp(join(tmpdir(), 'perennial-agent-'));
  const { secret = 'none', facts } = own;
  const config = { url: 'http://intake', tenant: 'north', id, key, vendorKey };
  const running: { stop: () => Promise<void> }[] = [];
  return {
    id,
    folder,
    config,
    serve: (over: Partial<AgentOptions> = {}) => {
      const agent = serveAgent({
        config,
        fetch: async (url, init) => world.app.request(url, init),
        now: () => clock.now,
        target: journalTarget(localShell(), {
          folder,
          env: { SITE_SECRET: secret },
          secrets: [secret],
          facts,
        }),
        log: () => undefined,
        waitMs: 1_000,
        retryMs: 20,
        ...over,
      });
      running.push(agent);
      return agent;
    },
    /** As a worker sees it. */
    open: (): UpgradeTarget =>
      agentTarget(
        {
          give: (task) => store.agentTasks.give('north', { agent: id, site }, task),
          look: (task) => store.agentTasks.look('north', task),
        },
        30,
      ),
    stop: () => Promise.all(running.map((agent) => agent.stop())),
    close: async (): Promise<void> => {
      await Promise.all(running.map((agent) => agent.stop()));
      await rm(folder, { recursive: true });
    },
  };
};
