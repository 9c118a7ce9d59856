/** Records what a run covers of its source, and checks later that nothing uncovered has been added. */

import { itemsNotCarried, notCarried } from '@perennial/domain/delivery/migration/check/accounting';
import { findingsOf, type Item, listSource } from '@perennial/domain/delivery/migration/coverage/list';
import type { Caveats, Coverage } from '@perennial/domain/delivery/migration/coverage/rules';
import { coverageOf } from '@perennial/domain/delivery/migration/coverage/summary';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import type { Measured } from '@perennial/domain/delivery/migration/report/rules';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import { withRemedy } from '@perennial/domain/input/advice';
import { asEvidence } from '@perennial/messages/message';
import type { StepDeps } from './deps.ts';
import type { OpenRun } from './run-context.ts';

type Run = { tenant: string; no: string };
type Deps = Pick<StepDeps, 'reports'>;

export const lastMeasured = async (
  { reports }: Deps,
  { tenant, no }: Run,
  part: Measured['part'],
): Promise<Measured | undefined> =>
  (await reports.measured(tenant, no, part)).findLast((one) => one.part === part);

/** One failed check for each thing that is neither migrated nor excluded, so that accepting one accepts no other. */
export const accountingChecks = (items: readonly Item[], { limits }: Coverage): CheckResult[] => {
  const errors = findingsOf(items).filter(({ level }) => level === 'error');
  const summary = evidenceOf(limits.length === 0 ? 'scope.accounted' : 'scope.limited', {});
  if (errors.length === 0) return [{ level: 'L0', id: 'scope', verdict: 'passed', ...summary }];
  return errors.map((finding) => ({
    level: 'L0',
    id: `scope.${Object.values(finding.messageParams ?? {}).join() || 'access'}`.slice(0, 100),
    verdict: 'failed',
    ...asEvidence(withRemedy(finding)),
  }));
};

/** Lists the source as it is now, for the statements and the report. */
export const recordScope = async (
  { reports }: Deps,
  { tenant, no }: Run,
  run: OpenRun,
  checked: Caveats | undefined,
): Promise<CheckResult[]> => {
  const [source, target] = await Promise.all([run.sourceInfo(), run.targetInfo()]);
  const items = listSource(run.plan, source, target);
  const coverage = coverageOf(run.plan, source, items, checked);
  const objects = [...notCarried(run.plan, source, target), ...itemsNotCarried(items)];
  await reports.note(tenant, no, [
    {
      load: 'source',
      part: 'scope',
      table: '',
      at: Date.now(),
      checks: [],
      notCarried: objects,
      coverage,
      ...(checked && { checked }),
    },
  ]);
  return accountingChecks(items, coverage);
};

/** Finds what was added to the source during the run. A run whose plan was approved without this accounting is exempt. */
export const scopeChecks = async (deps: Deps, of: Run, run: OpenRun): Promise<CheckResult[]> => {
  const before = await lastMeasured(deps, of, 'scope');
  return before ? recordScope(deps, of, run, before.checked) : [];
};
