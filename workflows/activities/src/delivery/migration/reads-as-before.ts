/**
 * Releases before 0.3 ran MySQL queries in UTC, ignored the scale of floats and matched lookup keys exactly. A run that
 * began then goes on that way, because its checksums depend on it.
 */
import { lookupsOf } from '@perennial/domain/delivery/migration/expression/lookup';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { StepDeps } from './deps.ts';

type Run = { tenant: string; no: string };

/** Call it when a run begins, or begins again. */
export const markCurrentReads = ({ reports }: StepDeps, { tenant, no }: Run): Promise<void> =>
  reports.note(tenant, no, [
    { load: 'source', part: 'reads', table: '', at: Date.now(), checks: [], listsAmounts: true },
  ]);

export const readsAsBefore = async (
  { reports }: Partial<StepDeps>,
  { tenant, no }: Run,
  plan: Plan,
): Promise<boolean> => {
  if (plan.version >= 3 || no === 'check' || !reports) return false;
  if (plan.source.kind !== 'mysql' && !plan.tables.some((table) => lookupsOf(table).length > 0)) return false;
  return !(await reports.measured(tenant, no, 'reads')).some(({ part }) => part === 'reads');
};

/** Whether a release without the list of amounts began the run. What the list finds then limits its proof, and does not stop it. */
export const isEarlierRun = async ({ reports }: Partial<StepDeps>, { tenant, no }: Run): Promise<boolean> =>
  !(await reports?.measured(tenant, no, 'reads'))?.some(({ listsAmounts }) => listsAmounts);
