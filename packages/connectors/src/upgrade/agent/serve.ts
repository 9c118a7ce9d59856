/**
 * The site agent: polls for tasks, runs those in the signed plan and reports results. It can stop at any time,
 * because unanswered tasks are redelivered and the site's journal prevents duplicate runs.
 */

import { setMaxListeners } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { planOf, refusalOfTask } from '@perennial/domain/delivery/upgrade/agent/authorize';
import { refusalOfNames } from '@perennial/domain/delivery/upgrade/agent/covered';
import type { AgentRefusal } from '@perennial/domain/delivery/upgrade/agent/rules';
import type { AgentReply } from '@perennial/domain/delivery/upgrade/agent/schema';
import type { AgentAnswer, AgentTask } from '@perennial/domain/delivery/upgrade/agent/task';
import type { SitePart } from '@perennial/domain/delivery/upgrade/plan/hash';
import { backOffMs } from '@perennial/domain/time/back-off';
import { type LinkOptions, serveLink } from '../../database/link/at-agent.ts';
import type { AgentChecks } from '../../probe/agent-checks.ts';
import { OrderRefused } from '../errors.ts';
import { identifyAtAgent } from '../identity/read.ts';
import type { UpgradeTarget } from '../ports.ts';
import { placeOfTask } from '../scratch/at-agent.ts';
import { withShellOf } from '../strict.ts';
import { surveyAtAgent } from '../survey/at-agent.ts';
import { runTool } from '../tools/run.ts';
import { type ExchangeOptions, exchange, type MessageBody, ReplyRefused } from './exchange.ts';
import { type AgentSite, answerProbe, databaseUrlsOf } from './probe.ts';

export type AgentOptions = ExchangeOptions &
  LinkOptions & {
    /** The local, journalled target. */
    target: UpgradeTarget;
    /** Absent unless the agent's file switches checks on. */
    checks?: AgentChecks | undefined;
    /** What the probes of a plan use. */
    site?: AgentSite;
    /** Long-poll timeout. Default 8 s. */
    waitMs?: number;
    /** Initial retry delay, doubling up to a minute. Default 1 s. */
    retryMs?: number;
  };

const longestRetryMs = 60_000;

const messageOf = (e: unknown): string => (e instanceof Error ? e.message : String(e)).slice(0, 1_000);

const runTask = async (
  { checks, ...live }: AgentOptions,
  task: AgentTask,
  plan: Partial<SitePart>,
  signal: AbortSignal,
): Promise<AgentAnswer> => {
  const { id, work } = task;
  try {
    const { target: journal, site = {} } = await placeOfTask(live, task, plan, signal);
    const target = withShellOf(plan, journal);
    switch (work.kind) {
      case 'execute':
        return { id, outcome: await target.execute(work.order, { signal }) };
      case 'ask':
        return { id, answer: await target.ask(work.question, { signal }) };
      case 'probe':
        return { id, ...(await answerProbe(work, site, target, signal)) };
      case 'tool': {
        const databases = async () =>
          databaseUrlsOf(site).map((url) => ({ url, trusted: true, atAgent: true, allow: [] }));
        return {
          id,
          results: await runTool({ plan, planHash: work.planHash, target, databases }, work.call, signal),
        };
      }
      case 'link':
        return { id, ...(await serveLink(live, id, work, signal)) };
      case 'identity':
        return { id, databases: await identifyAtAgent(journal, site, signal) };
      case 'survey':
        return { id, surveyed: await surveyAtAgent(journal, site, plan, work.request, signal) };
      case 'facts':
        return { id, facts: await target.facts({ signal }) };
      case 'check': {
        if (!checks) return { id, refused: "The agent's file has no `checks` section." };
        const probed = await checks.run(work, signal);
        return probed
          ? { id, probed }
          : { id, refused: `Check ${work.id} is not in the agent's signed set.`, notPlanned: true };
      }
    }
  } catch (e) {
    // The agent is stopping. The task is redelivered after its restart.
    signal.throwIfAborted();
    return e instanceof OrderRefused ? { id, refused: messageOf(e) } : { id, unavailable: messageOf(e) };
  }
};

export const serveAgent = (options: AgentOptions): { stop: () => Promise<void> } => {
  const { checks, log, waitMs = 8_000, retryMs = 1_000 } = options;
  const over = new AbortController();
  const { signal } = over;
  // Each database session listens to it.
  setMaxListeners(0, signal);
  const working = new Map<string, Promise<void>>();
  const refused: AgentRefusal[] = [];

  /** Retries until the vendor accepts the message. */
  const sendMessage = async (
    content: Partial<MessageBody>,
    withResults = false,
  ): Promise<AgentReply | undefined> => {
    for (let failures = 0; !signal.aborted; failures += 1) {
      const reported = refused.splice(0, 50);
      try {
        const report = checks && { ...checks.report(), ...(!withResults && { results: [] }) };
        const message = { working: [...working.keys()], refused: reported, answers: [], ...content };
        const reply = await exchange(options, report ? { ...message, checks: report } : message, signal);
        checks?.confirm(report?.results ?? []);
        if (reply.checkSet !== undefined) checks?.update(reply.checkSet);
        return reply;
      } catch (e) {
        refused.unshift(...reported);
        if (e instanceof ReplyRefused) refused.push(e.reason);
        if (!signal.aborted) log(`the vendor cannot be asked: ${messageOf(e)}`);
        const pause = backOffMs(failures, { firstMs: retryMs, maxMs: longestRetryMs });
        await wait(pause, undefined, { signal }).catch(() => undefined);
      }
    }
    return undefined;
  };

  const answerOf = async (task: AgentTask, { plans }: AgentReply): Promise<AgentAnswer> => {
    const plan = planOf(task.work, plans)?.atSite ?? {};
    const why = refusalOfTask(task, plans) ?? refusalOfNames(task.work, plan, options.site ?? {});
    if (why === undefined) return runTask(options, task, plan, signal);
    log(`refused: ${why}`);
    return { id: task.id, refused: why, notPlanned: true };
  };

  const take = async (task: AgentTask, reply: AgentReply): Promise<void> => {
    try {
      await sendMessage({ answers: [await answerOf(task, reply)] });
    } catch (e) {
      if (!signal.aborted) log(`task ${task.id} is left to be told again: ${messageOf(e)}`);
    } finally {
      working.delete(task.id);
    }
  };

  const loop = async (): Promise<void> => {
    while (!signal.aborted) {
      const reply = await sendMessage({ waitMs });
      for (const task of reply?.tasks ?? [])
        if (reply && !working.has(task.id)) working.set(task.id, take(task, reply));
    }
  };
  /** Results do not wait for the long poll, and one message at a time carries them. */
  let sending: Promise<void> | undefined;
  const sendResults = async (): Promise<void> => {
    while (!signal.aborted && checks?.report().results.length) await sendMessage({}, true);
  };
  const send = (): void => {
    sending ??= sendResults().finally(() => {
      sending = undefined;
    });
  };
  checks?.onResult(send);
  send();
  const running = loop();
  return {
    stop: async () => {
      over.abort(new Error('the agent ends'));
      checks?.stop();
      await Promise.all([running, sending]);
      await Promise.all(working.values());
    },
  };
};
