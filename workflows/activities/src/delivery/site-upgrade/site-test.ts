/** The part of the site test that the pre-flight adds to its own checks. The plan is signed now, so its commands may run. */

import { measure } from '@perennial/connectors/upgrade/health/measure';
import { type ReadingCheck, readingChecks } from '@perennial/domain/delivery/site-test/checks';
import type { TestItem } from '@perennial/domain/delivery/site-test/rules';
import { requiredScripts } from '@perennial/domain/delivery/upgrade/manual/scriptless';
import { trySyntax } from '@perennial/features/delivery/site-test/worker/syntax';
import { tryTables } from '@perennial/features/delivery/site-test/worker/tables';
import { failed, passed, runTrials } from '@perennial/features/delivery/site-test/worker/trial';
import { prerequisitesResult } from '@perennial/features/delivery/site-test/worker/upgrade';
import { evidenceIn, msg } from '@perennial/messages/message';
import type { OpenSite } from './at-site.ts';
import type { Observation } from './observations.ts';

const observationOf = ({ id, outcome, ...evidence }: TestItem, tookMs: number): Observation => ({
  id: `site.${id.replace('/', '.')}`,
  verdict: outcome === 'failed' ? 'failed' : 'passed',
  ...evidence,
  tookMs,
  ...((outcome === 'warning' || outcome === 'notTried') && { warning: true }),
});

export const testBeforeDowntime = async ({
  plan,
  probed,
  signal,
  leftMs,
  hasShell,
}: OpenSite): Promise<Observation[]> => {
  const limited = AbortSignal.any([signal, AbortSignal.timeout(Math.ceil(leftMs() / 2))]);
  const tryProbe = async ({ probe, part }: ReadingCheck) => {
    const measured = await measure(probe, probed, {
      signal: limited,
      whole: part === 'invariant',
    });
    const evidence = evidenceIn(measured);
    if (measured.value !== undefined)
      return part === 'prerequisites' ? prerequisitesResult(measured.value, evidence) : passed(evidence);
    return failed(evidence);
  };
  const tryScripts = () => trySyntax(requiredScripts(plan));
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
