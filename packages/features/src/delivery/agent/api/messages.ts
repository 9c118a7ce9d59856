/** What agents at sites say: each message is judged by its signature, its age, and whether it was said before. */

import { setTimeout as wait } from 'node:timers/promises';
import { bindingOf, isPlanned } from '@perennial/domain/delivery/upgrade/agent/authorize';
import { isSignedBy } from '@perennial/domain/delivery/upgrade/agent/keys';
import {
  type AgentRefusal,
  agentProtocol,
  platformHeader,
  protocolHeader,
  signatureHeader,
} from '@perennial/domain/delivery/upgrade/agent/rules';
import {
  type AgentMessage,
  type AgentReply,
  agentMessage,
  agentReply,
} from '@perennial/domain/delivery/upgrade/agent/schema';
import type { AgentTask } from '@perennial/domain/delivery/upgrade/agent/task';
import { type ShownPlan, showPlan } from '@perennial/domain/delivery/upgrade/plan/hash';
import { DomainError } from '@perennial/domain/errors';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import type { App } from '@perennial/service-kit/app';
import { parseJson, readText } from '@perennial/service-kit/body';
import type { NoteRefusal } from '@perennial/service-kit/refusals';
import { route } from '@perennial/service-kit/route';
import type { SiteAgent } from '@perennial/store/delivery/agent/port';
import type { IntakeDeps } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { refusalOf } from './refusal.ts';
import { tag } from './responses.ts';

export type MessageDeps = IntakeDeps & { noteRefusal: NoteRefusal };

const words: Record<AgentRefusal, Message> = {
  'unsigned': msg('agent.unsigned'),
  'stale': msg('agent.stale'),
  'replayed': msg('agent.replayed'),
  'revoked': msg('agent.revoked'),
  'not-planned': msg('agent.notPlanned'),
};

/** What the tasks stand in, as far as it is signed: the agent runs nothing of a plan it is not shown. */
const plansOf = async (
  { upgrades }: Store,
  { tenant, site }: SiteAgent,
  tasks: readonly AgentTask[],
): Promise<ShownPlan[]> => {
  /** By hash, whether something is taken back by it, which needs nobody's leave. */
  const wanted = new Map<string, boolean>();
  for (const { work } of tasks) {
    if (!isPlanned(work)) continue;
    const { planHash } = bindingOf(work);
    const isBack = work.kind === 'execute' && work.order.direction === 'undo';
    wanted.set(planHash, isBack || wanted.get(planHash) === true);
  }
  const plans = await Promise.all(
    [...wanted].map(async ([hash, isBack]) =>
      isBack || (await upgrades.mayFollow(tenant, hash, site)) ? upgrades.plan(tenant, hash) : undefined,
    ),
  );
  return plans.flatMap((stored) => (stored ? [showPlan(stored.plan)] : []));
};

/** A stored task only names the part that it delivers. */
const withArtefactPart = async (
  { artefacts }: Store,
  { tenant }: SiteAgent,
  task: AgentTask,
): Promise<AgentTask> => {
  const { work } = task;
  if (work.kind !== 'tool' || work.call.tool !== 'deliver' || work.call.offset === undefined) return task;
  const part = await artefacts.part(tenant, work.call.sha256, work.call.offset);
  return { ...task, work: { ...work, call: { ...work.call, data: part?.toString('base64') } } };
};

const runsChecks = async ({ registers }: Store, { tenant, site, id }: SiteAgent): Promise<boolean> =>
  (await registers.get({ tenant, actor: systemActor, requestId: id }, 'sites', site))?.checkAgent === id;

/** The signed check set, if the agent runs checks and has another. Agents of earlier releases refuse unknown fields. */
const checkSetFor = async (
  store: Store,
  agent: SiteAgent,
  { checks, waitMs }: AgentMessage,
): Promise<Pick<AgentReply, 'checkSet'>> => {
  if (!checks || waitMs === undefined) return {};
  const set = (await runsChecks(store, agent))
    ? await store.checkSets.signed(agent.tenant, agent.site)
    : undefined;
  return set?.hash === checks.setHash ? {} : { checkSet: set?.text ?? null };
};

export const agentMessageRoute = (app: App, deps: MessageDeps): void => {
  const { store, now, noteRefusal, lookMs = 1_000 } = deps;
  const scopeOf = ({ tenant, id, customer }: SiteAgent, requestId: string): Scope => ({
    tenant,
    customer,
    requestId,
    actor: { id: `agent:${id}`, kind: 'key', role: 'system' },
  });
  /** The first tasks there are, or none once the agent has waited long enough. */
  const tasksFor = async (agent: SiteAgent, { working, waitMs }: AgentMessage): Promise<AgentTask[]> => {
    if (waitMs === undefined) return [];
    for (let left = waitMs; ; left -= lookMs) {
      const tasks = await store.agentTasks.take(agent, working);
      if (tasks.length > 0 || left <= 0) return tasks;
      await wait(Math.min(lookMs, left));
    }
  };

  route(app, {
    method: 'post',
    path: '/agents/:tenant/:id/messages',
    permission: { public: 'each message is signed by the agent it comes from' },
    summary: 'Report task results and fetch new tasks (site agents)',
    tag,
    body: agentMessage,
    statuses: {
      200: 'Tasks, signed by the vendor',
      401: 'The message is unsigned, stale or replayed, or the agent was revoked, which is a security event. Or the agent is older than 0.3.0',
    },
    response: agentReply,
    handle: async (c) => {
      const { tenant, id } = c.req.param();
      const found = await store.agents.find(tenant, id);
      if (!found) throw new DomainError('auth.invalid', msg('agent.unknown'));
      const { agent, sign } = found;
      const scope = scopeOf(agent, c.get('requestId'));
      const note = (reason: AgentRefusal, by: 'us' | 'agent'): Promise<void> => {
        // Of a flood each reason is an event of its own.
        const procedure = `agent-message/${reason}/${by}`;
        return noteRefusal(scope, { kind: 'agent-refused', procedure, about: id, detail: { reason, by } });
      };
      const refuse = async (reason: AgentRefusal): Promise<never> => {
        await note(reason, 'us');
        throw new DomainError('auth.invalid', msg('agent.messageRefused', { reason, why: words[reason] }));
      };
      const text = await readText(c);
      if (!isSignedBy(agent.publicKey, text, c.req.header(signatureHeader))) return refuse('unsigned');
      if (!(Number(c.req.header(protocolHeader)) >= agentProtocol))
        throw new DomainError('auth.invalid', msg('agent.tooOld', { id }));
      const message = parseJson(agentMessage, text);
      const refusal = await refusalOf(deps, agent, message);
      if (refusal) return refuse(refusal);
      const platform = /^\w{1,20}$/.exec(c.req.header(platformHeader) ?? '')?.[0];
      await store.agents.seen(agent, now(), platform);
      for (const reason of message.refused) await note(reason, 'agent');
      for (const { notPlanned } of message.answers) if (notPlanned) await note('not-planned', 'agent');
      await store.agentTasks.answer(agent, message.answers);
      const results = message.checks?.results ?? [];
      if (results.length > 0 && (await runsChecks(store, agent))) await deps.onCheckResults?.(agent, results);
      const tasks = await tasksFor(agent, message);
      const plans = await plansOf(store, agent, tasks);
      const reply: AgentReply = {
        to: message.id,
        tasks: await Promise.all(tasks.map((task) => withArtefactPart(store, agent, task))),
        plans,
        ...(await checkSetFor(store, agent, message)),
      };
      const body = JSON.stringify(reply);
      return c.body(body, 200, {
        'content-type': 'application/json',
        [signatureHeader]: sign(body),
        [protocolHeader]: String(agentProtocol),
      });
    },
  });
};
