/** The target of a firewalled site, whose agent polls for tasks and reports results. */
import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import type { AgentAnswer, AgentWork } from '@perennial/domain/delivery/upgrade/agent/task';
import { msg } from '@perennial/messages/message';
import { OrderRefused, SiteUnavailable } from '../errors.ts';
import type { UpgradeTarget, Waiting } from '../ports.ts';
import type { AgentBox } from './port.ts';

/** Longer than an agent's poll interval. */
const silentMs = 45_000;

/** Gives the agent a task and polls for its answer every `pollMs`. */
export const askAgent = async (
  box: AgentBox,
  work: AgentWork,
  { signal, beat }: Waiting,
  pollMs = 500,
): Promise<AgentAnswer> => {
  const id = randomUUID();
  signal.throwIfAborted();
  await box.give({ id, work });
  for (;;) {
    const { answer, silentMs: silence } = await box.look(id);
    if (answer) return answer;
    if (silence > silentMs) throw new SiteUnavailable(msg('site.agentSilent'));
    beat?.();
    await wait(pollMs, undefined, { signal }).catch(() => signal.throwIfAborted());
  }
};

export const agentTarget = (box: AgentBox, pollMs?: number): UpgradeTarget => {
  const request = async <T>(
    work: AgentWork,
    waiting: Waiting,
    read: (answer: AgentAnswer) => T | undefined,
  ): Promise<T> => {
    const answer = await askAgent(box, work, waiting, pollMs);
    if (answer.refused !== undefined) throw new OrderRefused(answer.refused);
    const value = read(answer);
    if (value === undefined) throw new SiteUnavailable(answer.unavailable ?? msg('site.agentUnexpected'));
    return value;
  };
  return {
    execute: (order, waiting) => request({ kind: 'execute', order }, waiting, ({ outcome }) => outcome),
    ask: (question, waiting) => request({ kind: 'ask', question }, waiting, ({ answer }) => answer),
    facts: (waiting) => request({ kind: 'facts' }, waiting, ({ facts }) => facts),
    close: async () => undefined,
  };
};
