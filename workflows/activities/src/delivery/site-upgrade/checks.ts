/** Runs a plan's checks sequentially, so that they do not slow each other down. */

import { checkHealth } from '@perennial/connectors/upgrade/health/check';
import { commandFailure } from '@perennial/connectors/upgrade/health/command';
import { compareAsEarlier } from '@perennial/connectors/upgrade/health/earlier-invariant';
import { measure } from '@perennial/connectors/upgrade/health/measure';
import type { Waiting } from '@perennial/connectors/upgrade/ports';
import {
  carriedValue,
  evaluateWholeResult,
  isFingerprint,
} from '@perennial/domain/delivery/upgrade/health/invariant';
import type { HealthResult } from '@perennial/domain/delivery/upgrade/health/rules';
import { evaluateVersion, printedVersion } from '@perennial/domain/delivery/upgrade/health/version';
import { isInstruction } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { HealthCheck, Invariant, Step } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { Measured } from '@perennial/domain/delivery/upgrade/site/rules';
import { versionCheck } from '@perennial/domain/delivery/upgrade/site/rules';
import { bytesOf } from '@perennial/domain/platform/flow/parts/rules';
import { asEvidence, evidenceIn, msg } from '@perennial/messages/message';
import type { OpenSite } from './at-site.ts';
import type { Observation } from './observations.ts';

type CheckObservation = Observation & Pick<HealthResult, 'value' | 'path'> & { isWhole?: boolean };

/** No check's id has a space. */
const pathKey = (id: string): string => `path ${id}`;

/** Marks a `before` whose values cover whole results. Earlier releases recorded only a query's first cell. */
const wholeKey = 'invariants.whole';

const runSequentially = async <C extends { id: string }>(
  { signal, leftMs }: OpenSite,
  checks: readonly C[],
  look: (check: C, waiting: Waiting) => Promise<Omit<CheckObservation, 'tookMs'>>,
): Promise<CheckObservation[]> => {
  const over = AbortSignal.timeout(leftMs());
  const waiting = { signal: AbortSignal.any([signal, over]) };
  const seen: CheckObservation[] = [];
  for (const check of checks) {
    const from = performance.now();
    const result = await look(check, waiting).catch((error: unknown): HealthResult => {
      if (signal.aborted || !over.aborted) throw error;
      return { id: check.id, verdict: 'inconclusive', ...asEvidence(msg('health.noTime')) };
    });
    seen.push({ ...result, tookMs: Math.round(performance.now() - from) });
  }
  return seen;
};

export const runHealthChecks = (
  site: OpenSite,
  checks: readonly HealthCheck[],
  baseline: Measured,
): Promise<CheckObservation[]> =>
  runSequentially(site, checks, (check, waiting) =>
    checkHealth(
      check,
      site.probed,
      { value: baseline[check.id], path: baseline[pathKey(check.id)] },
      waiting,
    ),
  );

/** Measures each invariant's whole result, and stores its rows. Pass the outcome to `measuredIn`. */
export const measureAll = (site: OpenSite, invariants: readonly Invariant[]): Promise<CheckObservation[]> =>
  runSequentially(site, invariants, async ({ id, probe }, waiting) => {
    const measured = await measure(probe, site.probed, { ...waiting, whole: true });
    const { value, digest } = measured;
    const evidence = asEvidence(evidenceIn(measured));
    if (value === undefined) return { id, verdict: 'inconclusive', ...evidence };
    if (digest?.text !== undefined) await site.invariantRows.put(site.record, { id, value }, digest.text);
    // A command's short output needs no mark: it has always been recorded in full.
    return { id, verdict: 'passed', ...evidence, value, isWhole: probe.kind === 'sql' };
  });

export const compareAll = (
  site: OpenSite,
  invariants: readonly Invariant[],
  before: Measured,
): Promise<CheckObservation[]> =>
  runSequentially(site, invariants, async (one, waiting) => {
    const { id, probe } = one;
    const value = before[id];
    if (value === undefined) return { id, verdict: 'inconclusive', ...asEvidence(msg('health.noBaseline')) };
    if (!(wholeKey in before) && !isFingerprint(value))
      return compareAsEarlier(one, site.probed, value, waiting);
    const now = await measure(probe, site.probed, { ...waiting, whole: true });
    const text = now.value === value ? undefined : await site.invariantRows.get(site.record, { id, value });
    return evaluateWholeResult(one, { value, text }, now);
  });

/** Measurements are passed to every later check. Above this many bytes, long values are hashed. */
const maxMeasuredBytes = 16_000;

/** What was measured, to be compared with later. */
export const measuredIn = (seen: readonly CheckObservation[]): Measured => {
  const measured: Measured = {};
  for (const { id, value } of seen) if (value !== undefined) measured[id] = value;
  if (seen.some(({ isWhole }) => isWhole)) measured[wholeKey] = 'true';
  // A shortened path could not be compared, so paths are kept only if everything fits.
  const paths = Object.fromEntries(seen.flatMap(({ id, path }) => (path ? [[pathKey(id), path]] : [])));
  for (const all of [{ ...measured, ...paths }, measured]) if (bytesOf(all) <= maxMeasuredBytes) return all;
  return Object.fromEntries(Object.entries(measured).map(([id, value]) => [id, carriedValue(value)]));
};

const askVersion = async (
  { target, signal, probed: { planHash, env } }: OpenSite,
  { run: script, timeoutMs }: Step,
  wanted: string,
) => {
  const answer = await target.ask({ script, planHash, env, timeoutMs }, { signal });
  return answer.exitCode === 0
    ? evaluateVersion(printedVersion(answer.output), wanted)
    : { verdict: 'inconclusive' as const, ...commandFailure(answer) };
};

/** Uses the plan's version command, or else the target's `facts`, unless a person reads the version. No check of a plan has a dot in its id. */
export const checkVersion = async (
  site: OpenSite,
  wanted: string,
): Promise<{ seen: Observation[]; freeBytes: number | undefined }> => {
  const { plan, target, signal } = site;
  const from = performance.now();
  if (!site.hasShell) return { seen: [], freeBytes: undefined };
  const { version, freeBytes } = await target.facts({ signal });
  if (isInstruction(site.signedPlan.recipe.version?.run)) return { seen: [], freeBytes };
  const judged = plan.recipe.version
    ? await askVersion(site, plan.recipe.version, wanted)
    : evaluateVersion(version, wanted);
  return { seen: [{ id: versionCheck, ...judged, tookMs: Math.round(performance.now() - from) }], freeBytes };
};
