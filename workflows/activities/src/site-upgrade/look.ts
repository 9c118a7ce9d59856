/** Looks at a site by the checks of its plan, one after the other, so that none slows the next. */
import { createHash } from 'node:crypto';
import { checkHealth } from '@perennial/connectors/upgrade/health/check';
import { measure } from '@perennial/connectors/upgrade/health/measure';
import type { Waiting } from '@perennial/connectors/upgrade/ports';
import { bytesOf } from '@perennial/domain/flow/parts/rules';
import { type HealthResult, judgeInvariant, type Measurement } from '@perennial/domain/upgrade/health/rules';
import type { HealthCheck, Invariant } from '@perennial/domain/upgrade/plan/rules';
import type { Measured } from '@perennial/domain/upgrade/site/rules';
import { english } from '@perennial/messages/message';
import type { Seen } from './answer.ts';
import type { OpenSite } from './at-site.ts';

type Looked = Seen & Pick<HealthResult, 'value'>;

const inTurn = async <C extends { id: string }>(
  { signal, leftMs }: OpenSite,
  checks: readonly C[],
  look: (check: C, waiting: Waiting) => Promise<HealthResult>,
): Promise<Looked[]> => {
  const over = AbortSignal.timeout(leftMs());
  const waiting = { signal: AbortSignal.any([signal, over]) };
  const seen: Looked[] = [];
  for (const check of checks) {
    const from = performance.now();
    const result = await look(check, waiting).catch((error: unknown): HealthResult => {
      if (signal.aborted || !over.aborted) throw error;
      return { id: check.id, verdict: 'inconclusive', evidence: english('health.noTime') };
    });
    seen.push({ ...result, tookMs: Math.round(performance.now() - from) });
  }
  return seen;
};

export const lookAtHealth = (
  site: OpenSite,
  checks: readonly HealthCheck[],
  baseline: Measured,
): Promise<Looked[]> =>
  inTurn(site, checks, (check, waiting) => checkHealth(check, site.probed, baseline[check.id], waiting));

const measureOne = (site: OpenSite, { probe }: Invariant, waiting: Waiting): Promise<Measurement> =>
  measure(probe, site.probed, waiting);

/** Of a long value its hash does, which is the same where the value is. */
const shortest = 48;
const carried = (value: string): string =>
  value.length <= shortest
    ? value
    : `sha256:${createHash('sha256').update(value).digest('hex').slice(0, 40)}`;

/** What cannot be measured now cannot be compared later. */
export const measureAll = (site: OpenSite, invariants: readonly Invariant[]): Promise<Looked[]> =>
  inTurn(site, invariants, async (one, waiting) => {
    const { value, evidence } = await measureOne(site, one, waiting);
    return value === undefined
      ? { id: one.id, verdict: 'inconclusive', evidence }
      : { id: one.id, verdict: 'passed', evidence, value };
  });

export const compareAll = (
  site: OpenSite,
  invariants: readonly Invariant[],
  before: Measured,
): Promise<Looked[]> =>
  inTurn(site, invariants, async (one, waiting) => {
    const value = before[one.id];
    const now = await measureOne(site, one, waiting);
    const same = now.value !== undefined && value === carried(now.value) ? now.value : value;
    const then = { evidence: english('health.noBaseline'), ...(same === undefined ? {} : { value: same }) };
    return judgeInvariant(one, then, now);
  });

/** They travel with every look at the site: as they are, unless there are hundreds of long ones. */
const mostMeasured = 16_000;

/** What was measured, to be compared with later. */
export const measuredIn = (seen: readonly Looked[]): Measured => {
  const measured: Measured = {};
  for (const { id, value } of seen) if (value !== undefined) measured[id] = value;
  if (bytesOf(measured) <= mostMeasured) return measured;
  return Object.fromEntries(Object.entries(measured).map(([id, value]) => [id, carried(value)]));
};

/** By what the site says of itself. Ids with a dot are ours: no check of a plan has one. */
export const lookAtVersion = async (
  { target, signal }: Pick<OpenSite, 'target' | 'signal'>,
  wanted: string,
): Promise<{ seen: Seen; freeBytes: number | undefined }> => {
  const from = performance.now();
  const { version, freeBytes } = await target.facts({ signal });
  const [verdict, evidence] =
    version === undefined
      ? (['inconclusive', english('site.versionUnknown')] as const)
      : version === wanted
        ? (['passed', english('site.version', { version })] as const)
        : (['failed', english('site.wrongVersion', { version, wanted })] as const);
  const tookMs = Math.round(performance.now() - from);
  return { seen: { id: 'site.version', verdict, evidence, tookMs }, freeBytes };
};
