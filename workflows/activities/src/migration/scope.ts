/** Records what a run leaves behind in the source, and checks later that nothing has been added to that. */

import { withRemedy } from '@perennial/domain/input/advice';
import { notCarried, unaccountedFindings } from '@perennial/domain/migration/check/accounting';
import { evidenceOf } from '@perennial/domain/migration/message';
import type { CheckResult } from '@perennial/domain/migration/verdict/rules';
import type { StepDeps } from './deps.ts';
import type { OpenRun } from './run-context.ts';

type Run = { tenant: string; no: string };
type Deps = Pick<StepDeps, 'reports'>;

export const noteScope = async ({ reports }: Deps, { tenant, no }: Run, run: OpenRun): Promise<void> => {
  const objects = notCarried(run.plan, await run.sourceInfo(), await run.targetInfo());
  await reports.note(tenant, no, [
    { load: 'source', part: 'scope', table: '', at: Date.now(), checks: [], notCarried: objects },
  ]);
};

/** One failed check for each thing that is neither migrated nor excluded, so that accepting one accepts no other. */
export const accountingChecks = async (run: OpenRun): Promise<CheckResult[]> => {
  const findings = unaccountedFindings(run.plan, await run.sourceInfo());
  if (findings.length === 0)
    return [{ level: 'L0', id: 'scope', verdict: 'passed', ...evidenceOf('scope.accounted', {}) }];
  return findings.map(({ text, ...finding }) => ({
    level: 'L0',
    id: `scope.${Object.values(text?.params ?? {}).join()}`.slice(0, 100),
    verdict: 'failed',
    evidence: withRemedy(finding).message,
  }));
};

/** Finds tables and columns that were added during the run. A run whose plan was approved without this accounting is exempt. */
export const scopeChecks = async (
  { reports }: Deps,
  { tenant, no }: Run,
  run: OpenRun,
): Promise<CheckResult[]> =>
  (await reports.measured(tenant, no, 'scope')).length === 0 ? [] : accountingChecks(run);
