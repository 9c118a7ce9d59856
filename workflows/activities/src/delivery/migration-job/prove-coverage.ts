/** The part of a proof that is not about rows: the list of the source's objects, sequences and large objects. */

import { type Item, listSource } from '@perennial/domain/delivery/migration/coverage/list';
import type { Coverage } from '@perennial/domain/delivery/migration/coverage/rules';
import { coverageOf } from '@perennial/domain/delivery/migration/coverage/summary';
import type { Jobs } from '@perennial/domain/delivery/migration/job/rules';
import { planFinding } from '@perennial/domain/delivery/migration/message';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence } from '@perennial/messages/message';
import { checkPositions } from '../migration/compare-sequences.ts';
import type { StepDeps } from '../migration/deps.ts';
import { proveLargeObjects } from '../migration/large-objects.ts';
import type { OpenRun } from '../migration/run-context.ts';
import { accountingChecks, lastMeasured } from '../migration/scope.ts';
import { changedFiles, withLimit } from '../migration/source-files.ts';

export const proveCoverage = async (
  deps: StepDeps,
  run: OpenRun,
  { inService, deep = false, ...of }: Jobs['prove']['asks'] & { tenant: string },
): Promise<{ results: CheckResult[]; coverage: Coverage }> => {
  const [source, target] = await Promise.all([run.sourceInfo(), run.targetInfo()]);
  const scope = await lastMeasured(deps, of, 'scope');
  const { positions = [] } = (await lastMeasured(deps, of, 'sequences')) ?? {};
  const recorded = new Set(positions.map(({ name }) => name));
  const unset = planFinding('warning', '/sequences', 'scope.sequencesUnset', {});
  const items = listSource(run.plan, source, target).map(
    (item): Item =>
      item.kind === 'sequences' && item.outcome === 'compared' && !recorded.has(item.name)
        ? { ...item, outcome: unset }
        : item,
  );
  const coverage = coverageOf(run.plan, source, items, scope?.checked);
  // Granting a privilege after the run does not widen what the run has compared.
  const found = new Set(coverage.limits.map(({ evidence }) => evidence));
  coverage.limits.push(...(scope?.coverage?.limits ?? []).filter(({ evidence }) => !found.has(evidence)));
  coverage.notices.unshift(...((await lastMeasured(deps, of, 'paths'))?.checked?.notices ?? []));
  const results = [
    ...(deep || scope ? accountingChecks(items, coverage) : []),
    ...(await checkPositions(run, positions, { inUse: true })),
    ...(await proveLargeObjects(run, { deep, inService: inService !== undefined })),
  ];
  const changed = await changedFiles(deps, of);
  if (!changed) return { results, coverage };
  if (run.plan.version >= 3)
    results.push({ level: 'L0', id: 'files', verdict: 'failed', ...asEvidence(changed) });
  return { results, coverage: withLimit(coverage, changed) };
};
