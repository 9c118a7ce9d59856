/** Lets a rehearsal catch up with its source before the steps that measure it for the signers. */
import { verifyWhole } from '@perennial/connectors/database/verify/verify-whole';
import type {
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import { thresholdFindings } from '@perennial/domain/delivery/migration/quarantine/thresholds';
import { accountLoad } from './accounting/account.ts';
import { catchUpRehearsal } from './catch-up-rehearsal.ts';
import { accountsOf } from './counts-of.ts';
import type { StepDeps } from './deps.ts';
import { loadName, type RunRef, skipping, stepOfTarget, withSource } from './open-run.ts';
import { recordTables, type TableCheck } from './record-measured.ts';
import type { OpenTarget } from './run-context.ts';
import { stepResultOf, withFindingsOf } from './step-result.ts';
import { verifyJobOf } from './verify-table.ts';

type Rehearsal = RunRef & { load: string };
type Accounts = Awaited<ReturnType<typeof accountsOf>>;

const catchUp = (
  deps: StepDeps,
  of: Rehearsal,
  isNeeded: (target: OpenTarget) => Promise<boolean> | boolean = () => true,
): Promise<void> =>
  stepOfTarget(deps, skipping(of, 'sizes'), async (target, beats, reached) => {
    if (await isNeeded(target)) await catchUpRehearsal(target, beats, reached);
  });

/** The counts of the tables that have changed since they were verified. */
const outdatedAccounts = async (deps: StepDeps, of: Rehearsal, target: OpenTarget): Promise<Accounts> => {
  const measured = await deps.reports.measured(of.tenant, of.no, 'table');
  const verified = new Map(
    measured.filter(({ load }) => load === of.load).map(({ table, rows }) => [table, rows]),
  );
  return (await accountsOf(target)).filter(({ name, read, quarantined }) => {
    const rows = verified.get(name);
    return rows !== undefined && (rows.read !== read || rows.quarantined !== quarantined);
  });
};

/** Verifies the tables that a catch-up has changed, and adds their findings and counts to `result`. `reconciles` also updates the reconciliation. */
const verifyAgain = (
  deps: StepDeps,
  of: Rehearsal,
  result: StepResult,
  { reconciles }: { reconciles: boolean },
): Promise<StepResult> =>
  stepOfTarget(deps, of, async (target, beats, reached) => {
    const accounts = await outdatedAccounts(deps, of, target);
    if (accounts.length === 0) return result;
    return withSource(target, async (run) => {
      reached();
      const checks: TableCheck[] = [];
      for (const { name: table } of accounts)
        for (const check of await verifyWhole(await verifyJobOf(run, table, beats)))
          checks.push({ ...check, table });
      if (reconciles) await deps.reports.note(of.tenant, of.no, (await accountLoad(run, of)).measured);
      await recordTables(deps, run, of, checks);
      return { ...withFindingsOf(stepResultOf(checks), result), accounts };
    });
  });

const exceedsThresholds = async (target: OpenTarget): Promise<boolean> =>
  thresholdFindings(target.plan, await accountsOf(target)).length > 0;

export const withCatchUp = (deps: StepDeps, steps: MigrationStepActivities): MigrationStepActivities => ({
  ...steps,
  verifyInvariants: async (of) => {
    if (of.load === loadName) return steps.verifyInvariants(of);
    await catchUp(deps, of);
    return verifyAgain(deps, of, await steps.verifyInvariants(of), { reconciles: false });
  },
  // For a retry after the source was corrected.
  checkLoad: async (of) => {
    if (of.load === loadName) return steps.checkLoad(of);
    await catchUp(deps, of, exceedsThresholds);
    return verifyAgain(deps, of, await steps.checkLoad(of), { reconciles: true });
  },
});
