import type { AgentAnswer, AgentTask } from '@perennial/domain/delivery/upgrade/agent/task';
import { notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import type { SiteAgent, TaskNews } from './port.ts';

const aliveMs = 60_000;
/** By the store's own clock, which forgets them. */
const keptMs = 86_400_000;

/** What workers want of sites, and how it went. Scope-free: the callers know the tenant. */
export const agentTaskRepository = ({ rows: { agents, agentTasks }, transact, now }: StoreContext) => ({
  /** @throws DomainError `notFound` where the site has no such agent in service. */
  async give(
    tenant: string,
    { agent, site, worker }: { agent: string; site: string; worker?: string },
    { id: _id, work, scratch }: AgentTask,
  ): Promise<void> {
    const known = (await agents.findOne({ _id: tenantKey(tenant, agent) }))?.agent;
    if (known?.site !== site || known.revokedAt !== undefined)
      throw notFound(msg('agent.notActive', { site, agent }));
    const at = now();
    await agentTasks.insertOne({
      _id,
      tenant,
      agent,
      state: 'open',
      task: JSON.stringify({ id: _id, work, scratch }),
      givenAt: at,
      until: at + aliveMs,
      heardAt: at,
      forgetAt: new Date(Date.now() + keptMs),
      ...(worker !== undefined && { worker }),
    });
  },
  /** The `worker` of an open task of this agent. */
  async workerOf({ tenant, id: agent }: SiteAgent, _id: string): Promise<string | undefined> {
    const row = await agentTasks.findOne({ _id });
    return row?.tenant === tenant && row.agent === agent && row.state === 'open' ? row.worker : undefined;
  },
  /** Whoever looks keeps the task alive: one that nobody waits for any more is not told to the agent. */
  async look(tenant: string, _id: string): Promise<TaskNews> {
    const row = await agentTasks.findOne({ _id });
    if (row?.tenant !== tenant) throw new Error(`no task ${_id}`);
    const at = now();
    if (row.until - at < aliveMs / 2) await agentTasks.updateOne({ _id }, { $set: { until: at + aliveMs } });
    return { ...(row.answer ? { answer: row.answer } : {}), silentMs: at - row.heardAt };
  },
  /** Tasks the agent has neither answered nor works on. */
  async take({ tenant, id: agent }: SiteAgent, working: readonly string[]): Promise<AgentTask[]> {
    const open = await agentTasks.find({ tenant, agent, state: 'open' }).toArray();
    const at = now();
    const busy = open.filter((row) => working.includes(row._id));
    const fresh = open
      .filter((row) => row.until > at && !working.includes(row._id))
      .toSorted((a, b) => a.givenAt - b.givenAt);
    for (const { _id } of [...busy, ...fresh]) await agentTasks.updateOne({ _id }, { $set: { heardAt: at } });
    return fresh.map(({ task }): AgentTask => JSON.parse(task));
  },
  /** Of tasks that are this agent's; the first answer stays. */
  async answer({ tenant, id: agent }: SiteAgent, answers: readonly AgentAnswer[]): Promise<void> {
    for (const answer of answers)
      await transact(async (session) => {
        const _id = answer.id;
        const row = await agentTasks.findOne({ _id }, { session });
        if (row?.tenant !== tenant || row.agent !== agent || row.state === 'answered') return;
        await agentTasks.updateOne({ _id }, { $set: { answer, state: 'answered' } }, { session });
      });
  },
});
