/** Invariants whose `before` was measured by a release that kept only the first cell, or the end of an output. */
import { carriedValue, firstCellsOf } from '@perennial/domain/delivery/upgrade/health/invariant';
import { evaluateInvariant, type HealthResult } from '@perennial/domain/delivery/upgrade/health/rules';
import type { Invariant } from '@perennial/domain/delivery/upgrade/plan/rules';
import { asEvidence, msg } from '@perennial/messages/message';
import type { Waiting } from '../ports.ts';
import { measure } from './measure.ts';
import type { ProbedSite } from './site.ts';

/** Measures as that release did, and says how little the verdict covers. */
export const compareAsEarlier = async (
  invariant: Invariant,
  probed: ProbedSite,
  before: string,
  waiting: Waiting,
): Promise<HealthResult> => {
  const { id, probe } = invariant;
  const site = { ...probed, readOnlyConnection: probed.connection ?? probed.readOnlyConnection };
  const matches = (value: string): boolean => value === before || carriedValue(value) === before;
  const isInAnotherRow = async (): Promise<boolean> => {
    if (probe.kind !== 'sql' || /\border\s+by\b/i.test(probe.query)) return false;
    const { digest } = await measure(probe, site, { ...waiting, whole: true });
    return digest !== undefined && firstCellsOf(digest).some(matches);
  };
  const now = await measure(probe, site, waiting);
  const isSame = (now.value !== undefined && matches(now.value)) || (await isInAnotherRow());
  const wasWhole = probe.kind === 'command' && !before.startsWith('sha256:');
  if (!isSame || wasWhole) return evaluateInvariant(invariant, { value: before, evidence: '' }, now);
  return {
    id,
    verdict: 'passed',
    ...asEvidence(msg(probe.kind === 'sql' ? 'health.firstValueOnly' : 'health.outputEndOnly')),
  };
};
