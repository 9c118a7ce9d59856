/** The whole product between two databases, used as its users do: the CLI to draft a plan, the API to run it. */

import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { masterKeyOf } from '@perennial/devstack/master-key';
import { readReady } from '@perennial/devstack/ready';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { isThere, sign } from '@perennial/legacy-erp/demo/http';
import { signed, signInAll } from '@perennial/legacy-erp/demo/run';
import { startStack } from '@perennial/legacy-erp/demo/stack';
import { environment } from '@perennial/legacy-erp/env';
import { runAgent } from '@perennial/scenarios/demo/agents';
import { openAside } from '@perennial/testkit/stack/aside';
import { historiesOf } from '@perennial/worker/testing/migration/histories';
import { optionalTsToMs } from '@temporalio/common/time';
import { z } from 'zod';

const cli = fileURLToPath(new URL('../../../packages/cli/bin/perennial.mjs', import.meta.url));
const scope = { tenant: 'demo-vendor', actor: systemActor, requestId: 'bench' };

const slowTaskMs = 200;

export type Product = Awaited<ReturnType<typeof startProduct>>;

/** `connections`: connection strings, by the names that plans give as `env:NAME`. */
export const startProduct = async (connections: Record<string, string>) => {
  const dir = mkdtempSync(join(tmpdir(), 'bench-migrate-'));
  const stack = await startStack(join(dir, 'stack'), connections, environment);
  const stopStack = async (): Promise<void> => {
    await stack.stop();
    rmSync(dir, { recursive: true, force: true });
  };
  const open = async () => {
    const ready = readReady(join(dir, 'stack'));
    if (ready === undefined) throw new Error('the stack is down');
    const masterKey = Buffer.from(masterKeyOf(join(dir, 'stack')), 'base64');
    return { ready, people: await signInAll(stack.ready), aside: await openAside({ ready, masterKey }) };
  };
  const { ready, people, aside } = await open().catch(async (error: unknown) => {
    await stopStack();
    throw error;
  });

  const perennial = async (...args: string[]): Promise<string> => {
    const env = { ...environment, PERENNIAL_INTAKE: ready.intake, PERENNIAL_KEY: people.engineer.token };
    const options = { env, cwd: dir, maxBuffer: 2 ** 28 };
    return (await promisify(execFile)(process.execPath, [cli, ...args], options)).stdout;
  };
  const initArgs = (source: string, target: string): string[] => [
    'migrate',
    'init',
    '--site',
    'acme-suzhou',
    '--source',
    `env:${source}`,
    '--target',
    `env:${target}`,
  ];

  /** Signs whatever is pending until `holds`. Rejects as soon as the run is blocked. */
  const until = async (
    no: string,
    holds: (run: MigrationRecord) => boolean,
    everyMs = 500,
  ): Promise<MigrationRecord> => {
    for (const signed = new Set<string>(); ; await sleep(everyMs)) {
      const run = await aside.store.migrations.get(scope, no);
      if (!run) throw new Error(`${no} is not in the store`);
      if (run.blockers.length > 0) throw new Error(`${no} is blocked: ${JSON.stringify(run.blockers)}`);
      if (holds(run)) return run;
      const pending = run.approvals.find((one) => one.state === 'pending' && !signed.has(one.no));
      if (!pending || !(await isThere(people.qa, pending.no))) continue;
      if (pending.gate !== 'reconciliation') await sign(people.qa, pending.no);
      await sign(people['customer-owner'], pending.no);
      signed.add(pending.no);
    }
  };

  return {
    until,
    /** The agent of the site, with the site's id, calling the console as it does in production. */
    /** Resolves when the agent has called in. */
    startAgent: async (databases: string[]) => {
      const agent = await runAgent(people.lead, 'acme-suzhou', dir, { databases, url: ready.console });
      const hasCalled = async () =>
        (await aside.store.agents.list(scope)).some(({ id, seenAt }) => id === 'acme-suzhou' && seenAt);
      while (!(await hasCalled())) await sleep(100);
      return agent;
    },
    /** `migrate init` and `migrate validate`; rejects where the draft has an error. */
    draftAndValidate: async (source: string, target: string): Promise<void> => {
      await perennial(...initArgs(source, target), '--out', 'plan.yaml', '--replace');
      await perennial('migrate', 'validate', 'plan.yaml');
    },
    draft: async (source: string, target: string, ...flags: string[]): Promise<Plan> =>
      JSON.parse(await perennial(...initArgs(source, target), ...flags, '--json')),
    start: async (plan: Plan): Promise<string> => {
      const { call } = people.engineer;
      const { no } = await call('POST', '/v1/migrations', z.looseObject({ no: z.string() }), { plan });
      await call('POST', `/v1/migrations/${no}/start`, z.unknown(), {});
      return no;
    },
    /** From wherever the run is until the new system is in service. */
    cutOver: async (no: string): Promise<MigrationRecord> => {
      const { terms } = await until(no, ({ approvals }) =>
        approvals.some(({ gate, state }) => gate === 'go-no-go' && state === 'approved'),
      );
      await people.lead.call('POST', `/v1/migrations/${no}/cutover`, z.unknown(), {
        checklist: terms.checklist,
      });
      // Reading a large record often would take CPU time from the freeze, which the workflow times itself.
      return until(no, ({ phase }) => phase === 'hypercare', 3_000);
    },
    rollBack: async (no: string): Promise<MigrationRecord> => {
      await people.lead.call('POST', `/v1/migrations/${no}/rollback`, z.unknown(), { reason: 'A test' });
      return until(no, ({ outcome }) => outcome !== undefined);
    },
    /** Resolves when the signed acceptance has cleared the finding. */
    acceptRisk: async (no: string, finding: string): Promise<void> => {
      const accept = () =>
        people.lead.call('POST', `/v1/migrations/${no}/accept-risk`, z.unknown(), { finding });
      await signed(people, accept);
      const blockers = async () => (await aside.store.migrations.get(scope, no))?.blockers ?? [];
      while ((await blockers()).some((one) => one.finding === finding)) await sleep(200);
    },
    /** Rejects unless the run is proven. */
    prove: (no: string, isDeep = true): Promise<string> =>
      perennial('migrate', 'prove', no, ...(isDeep ? ['--deep'] : [])),
    /** The activities that have begun, each with the process that runs it. */
    runningSteps: async ({
      workflow,
    }: MigrationRecord): Promise<{ id: string; name: string; pid: number }[]> => {
      const { raw } = await aside.temporal.client.workflow.getHandle(workflow.id).describe();
      return (raw.pendingActivities ?? []).flatMap(({ activityId, activityType, lastWorkerIdentity }) =>
        lastWorkerIdentity
          ? [
              {
                id: `${raw.workflowExecutionInfo?.execution?.runId}/${activityId}`,
                name: activityType?.name ?? '',
                pid: Number.parseInt(lastWorkerIdentity, 10),
              },
            ]
          : [],
      );
    },
    workerPids: (): (number | undefined)[] => {
      const pids = readReady(join(dir, 'stack'))?.pids;
      return [pids?.worker, pids?.copyWorker];
    },
    finish: async (no: string): Promise<MigrationRecord> => {
      await people.lead.call('POST', `/v1/migrations/${no}/finish-hypercare`, z.unknown(), {});
      return until(no, ({ outcome }) => outcome !== undefined);
    },
    /** When the load had been verified and its indexes built, epoch ms. */
    verifiedAt: async (no: string): Promise<number> => {
      const { items } = await aside.store.audit.stream(scope, `migration/${no}`, { limit: 200 });
      return Date.parse(items.findLast(({ action }) => action === 'migration.verified')?.at ?? '');
    },
    /** Events of the longest history of all runs so far, and of their tables. */
    longestHistory: async (): Promise<number> => {
      let longest = 0;
      const query = 'WorkflowType IN ("migration", "copy-table")';
      for await (const { historyLength } of aside.temporal.client.workflow.list({ query }))
        longest = Math.max(longest, historyLength);
      return longest;
    },
    /** Seconds of each activity during the last downtime, or of a whole load-only run, from its scheduling to its result, and of the slow workflow tasks. */
    stepSeconds: async ({ workflow, cutover, rollback }: MigrationRecord): Promise<[string, number][]> => {
      const { frozenAt = 0, downtimeMs = Number.POSITIVE_INFINITY } = rollback ?? cutover ?? {};
      const runs = (await historiesOf(aside.temporal.client, workflow.id)).map(({ events }) => events ?? []);
      return runs.flatMap((events) => {
        const byId = new Map(events.map((event) => [`${event.eventId}`, event]));
        return events.flatMap((event) => {
          const done =
            event.activityTaskCompletedEventAttributes ?? event.workflowTaskCompletedEventAttributes;
          const scheduled = byId.get(`${done?.scheduledEventId}`);
          const name = scheduled?.activityTaskScheduledEventAttributes?.activityType?.name;
          const [from, to] = [optionalTsToMs(scheduled?.eventTime), optionalTsToMs(event.eventTime)];
          if (!from || !to || to < frozenAt || to > frozenAt + downtimeMs) return [];
          return name || to - from >= slowTaskMs ? [[name ?? 'workflow task', (to - from) / 1_000]] : [];
        });
      });
    },
    /** Peak resident memory of the copy worker since it started, in MB. Linux only. */
    copyWorkerPeakMb: (): number => {
      const status = readFileSync(`/proc/${readReady(join(dir, 'stack'))?.pids.copyWorker}/status`, 'utf8');
      return Number(/VmHWM:\s*(\d+)/.exec(status)?.[1]) / 1_000;
    },
    stop: async (): Promise<void> => {
      await aside.close();
      await stopStack();
    },
  };
};

export const withoutCountdown = ({ cutover, ...plan }: Plan): Plan => ({
  ...plan,
  ...(cutover && { cutover: { ...cutover, countdownMs: 1 } }),
});

/** Seconds by phase, without the phases that wait for people. */
export const phaseSeconds = ({ phases }: MigrationRecord): [string, number][] =>
  phases
    .filter(({ phase }) => !['approval', 'reconciliation', 'go-no-go', 'hypercare'].includes(phase))
    .map(({ phase, startedAt, endedAt = startedAt }) => [phase, (endedAt - startedAt) / 1_000]);

export const secondsLine = (parts: readonly [string, number][]): string =>
  parts.map(([name, seconds]) => `${name} ${seconds.toFixed(1)} s`).join(', ');

export const phaseLine = (run: MigrationRecord): string => secondsLine(phaseSeconds(run));
