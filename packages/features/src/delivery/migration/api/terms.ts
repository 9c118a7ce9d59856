import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { coversTrialLoad } from '@perennial/domain/delivery/migration/plan/trial-load';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { runTermsOf } from '@perennial/domain/delivery/migration/run/terms/of-plan';
import type { RunTerms } from '@perennial/domain/delivery/migration/run/terms/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { knownHours } from '@perennial/store/contracts/contract/known-hours';
import type { IntakeDeps } from '../../../api-deps.ts';

type Store = IntakeDeps['store'];

/** Asks the approvals themselves: a run that is reloaded before it closes records even a signed one as withdrawn. */
const isSignedOff = async (store: Store, scope: Scope, { approvals }: MigrationRecord): Promise<boolean> => {
  const asked = approvals.filter(({ gate }) => gate === 'reconciliation');
  const stored = await Promise.all(asked.map(({ no }) => store.approvals.get(scope, no)));
  return stored.some((approval) => approval?.state === 'approved');
};

/** Searches a run and those that it reloads. A signed reconciliation ends the trial loads, and so the search. */
const coveringApproval = async (
  store: Store,
  scope: Scope,
  run: MigrationRecord | undefined,
  plan: Plan,
): Promise<string | undefined> => {
  if (!run || !plan.notInService) return undefined;
  if (await isSignedOff(store, scope, run)) return undefined;
  const approval = run.approvals.findLast(({ gate, state }) => gate === 'load' && state === 'executing');
  const approved = approval && (await store.migrations.plan(run.tenant, approval.planHash));
  if (approved && coversTrialLoad(approved.plan, plan)) return approval.no;
  const earlier = run.replaces === undefined ? undefined : await store.migrations.get(scope, run.replaces);
  return coveringApproval(store, scope, earlier, plan);
};

/** The terms under which `plan` continues or replaces `run`. */
export const termsAfter = async (
  store: Store,
  scope: Scope,
  run: MigrationRecord,
  { plan, at }: { plan: Plan; at: number },
): Promise<RunTerms> => {
  const approvedBy = await coveringApproval(store, scope, run, plan);
  return {
    ...runTermsOf(plan, await knownHours(store, scope, run.customer, at, run.site)),
    ...(approvedBy && { approvedBy }),
  };
};
