/** The part of the site test that the pre-flight adds to its own checks. The plan is signed now, so its commands may run. */

import { measure } from '@perennial/connectors/upgrade/health/measure';
import { type ReadingCheck, readingChecks } from '@perennial/domain/site-test/checks';
import type { TestItem } from '@perennial/domain/site-test/rules';
import { needsCurrentAgent } from '@perennial/domain/upgrade/agent/compatibility';
import { requiredScripts } from '@perennial/domain/upgrade/manual/scriptless';
import { requirementProbes } from '@perennial/domain/upgrade/plan/hash';
import { trySyntax } from '@perennial/features/site-test/worker/syntax';
import { tryTables } from '@perennial/features/site-test/worker/tables';
import { failed, passed, runTrials, warned } from '@perennial/features/site-test/worker/trial';
import { prerequisitesResult } from '@perennial/features/site-test/worker/upgrade';
import { asEvidence, evidenceIn, msg } from '@perennial/messages/message';
import type { OpenSite } from './at-site.ts';
import type { Observation } from './observations.ts';

/** The shell's exit codes for a command that cannot be executed, or does not exist. */
const cannotRun = (exitCode?: number): boolean => exitCode === 126 || exitCode === 127;

const observationOf = ({ id, outcome, ...evidence }: TestItem, tookMs: number): Observation => ({
  id: `site.${id.replace('/', '.')}`,
  verdict: outcome === 'failed' ? 'failed' : 'passed',
  ...evidence,
  tookMs,
  ...((outcome === 'warning' || outcome === 'notTried') && { warning: true }),
});

/**
 * A version 1 plan is blocked only by what is sure to fail later too. Its command invariants may rely on the steps before
 * them, and its scripts are not written for bash.
 */
export const testBeforeDowntime = async ({
  plan,
  probed,
  signal,
  leftMs,
  hasShell,
}: OpenSite): Promise<Observation[]> => {
  const isLenient = plan.version === 1;
  const limited = AbortSignal.any([signal, AbortSignal.timeout(Math.ceil(leftMs() / 2))]);
  const tryProbe = async ({ probe, part }: ReadingCheck) => {
    const measured = await measure(probe, probed, {
      signal: limited,
      whole: part === 'invariant',
    });
    const evidence = evidenceIn(measured);
    if (measured.value !== undefined)
      return part === 'prerequisites' ? prerequisitesResult(measured.value, evidence) : passed(evidence);
    return isLenient && probe.kind === 'command' && !cannotRun(measured.exitCode)
      ? warned(evidence)
      : failed(evidence);
  };
  const tryScripts = async () => {
    const result = await trySyntax(requiredScripts(plan));
    return isLenient && result.outcome === 'failed' ? warned(evidenceIn(result)) : result;
  };
  const probes = readingChecks(plan)
    .filter(({ part }) => part === 'prerequisites' || part === 'invariant')
    .map((check) => ({ id: check.id, run: () => tryProbe(check) }));
  if (plan.data?.engine)
    probes.push({ id: 'tables', run: () => tryTables({ plan, probed, signal: limited }, leftMs()) });
  const began = performance.now();
  const items: TestItem[] = [];
  // One at a time, as they will be measured.
  for (const trial of hasShell ? [{ id: 'syntax', run: tryScripts }, ...probes] : probes)
    items.push(...(await runTrials([trial], limited)));
  signal.throwIfAborted();
  if (items.length === 0) return [];
  const open = items.filter(({ outcome }) => outcome !== 'passed');
  const summary = { id: 'test', ...passed(msg('siteTest.allPassed', { count: items.length })) };
  return (open.length > 0 ? open : [summary]).map((item) =>
    observationOf(item, Math.round(performance.now() - began)),
  );
};

/** Must come before any task that shows the plan to the agent. */
export const outdatedAgent = async ({
  plan,
  probed: { agent },
  target,
  signal,
}: OpenSite): Promise<Observation | undefined> => {
  const hasTests = requirementProbes(plan).length > 0;
  if (!agent || !(hasTests || needsCurrentAgent(plan))) return undefined;
  // Its protocol is known once it has answered.
  await target.facts({ signal });
  if ((await agent.protocol()) >= (hasTests || plan.data?.cover || plan.checks.length === 0 ? 5 : 2))
    return undefined;
  return {
    id: 'site.agent',
    verdict: 'failed',
    ...asEvidence(msg('siteTest.agentOld')),
    tookMs: 0,
    isBinding: true,
  };
};
