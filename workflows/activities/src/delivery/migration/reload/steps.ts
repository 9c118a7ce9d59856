/** Adds to the steps what keeps runs from doubling each other's rows, and what replaces an earlier load. */
import { unfreezeDatabase } from '@perennial/connectors/database/cutover/freeze';
import { runName } from '@perennial/connectors/database/ledger/run-name';
import { inSnapshot, inTransaction } from '@perennial/connectors/database/ledger/transaction';
import { recordDigest } from '@perennial/connectors/database/reload/changed';
import { createReloadLedger, linkReload, recordEntries } from '@perennial/connectors/database/reload/ledger';
import {
  type Obstacle,
  obstaclesTo,
  releaseSchema,
  removeLoads,
} from '@perennial/connectors/database/reload/remove';
import { isRefusal } from '@perennial/connectors/database/target/run-ddl';
import type {
  MigrationStepActivities,
  StepResult,
} from '@perennial/definitions/delivery/migration/activities';
import { explained } from '@perennial/domain/delivery/migration/message';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { Text } from '@perennial/messages/message';
import type { StepDeps } from '../deps.ts';
import { loadName, type RunRef, stepOfRun, stepOfTarget } from '../open-run.ts';
import type { OpenTarget } from '../run-context.ts';
import { stepResultOf, stopped, withFindingsOf } from '../step-result.ts';
import { alteringTargetTriggers } from '../target-triggers.ts';
import { measureReplaced, repeatedLoadChecks } from './compare-loads.ts';
import {
  allLoads,
  conflictingLoads,
  entriesOf,
  numberOf,
  replacedLoads,
  replacedRuns,
} from './earlier-loads.ts';
import { inheritEarlierIds } from './inherit-ids.ts';

/** Rolls back the transaction in which it is thrown. */
class Refused extends Error {
  readonly text: Text;
  constructor(text: Text) {
    super(text.message);
    this.text = text;
  }
}

const refuse = (obstacles: readonly Obstacle[]): void => {
  const kind = obstacles[0]?.kind;
  const tables = obstacles.filter((one) => one.kind === kind).map(({ table }) => table);
  if (kind) throw new Refused(explained(`reload.${kind}`, { tables: tables.slice(0, 5).join(', ') }));
};

const checkReplaceable = async (open: OpenTarget, signal: AbortSignal): Promise<void> => {
  const { target, liveSchema: schema } = open;
  const loads = await replacedLoads(open);
  refuse(await inSnapshot(target, () => obstaclesTo(target, loads, { schema, signal })));
};

/** Claims the plan's tables and removes the replaced rows, both or neither. */
const claimTables = async (open: OpenTarget, signal: AbortSignal): Promise<void> => {
  const { plan, target, run, schema } = open;
  // A run that was rolled back has left the target frozen.
  if (plan.replaces) await unfreezeDatabase(target);
  await createReloadLedger(target);
  const triggers = plan.replaces ? (await alteringTargetTriggers(open)).filter(({ owned }) => owned) : [];
  try {
    await inTransaction(target, async () => {
      await target.query('SELECT pg_advisory_xact_lock(7213, 60)');
      const [conflict] = await conflictingLoads(open);
      if (conflict)
        throw new Refused(
          explained(conflict.isOther ? 'load.otherRows' : 'load.ownRows', {
            table: conflict.table,
            no: numberOf(conflict.run),
          }),
        );
      refuse(await removeLoads(target, await replacedLoads(open), { run, schema, signal, triggers }));
      await recordEntries(target, open, entriesOf(plan));
    });
    for (const earlier of await replacedRuns(open))
      await releaseSchema(target, { run: earlier, schema, drop: plan.createTarget !== undefined });
  } catch (error) {
    if (!plan.replaces || !isRefusal(error)) throw error;
    throw new Refused(explained('reload.refused', { reason: error.message }));
  }
};

const recordDigests = async (open: OpenTarget): Promise<void> => {
  for (const load of await allLoads(open))
    if (load.run === open.run && load.origins.length > 0) await recordDigest(open.target, load);
};

/** For a MySQL target, the delivery does all of this but the ids. */
const isPostgres = ({ target }: Plan): boolean => target.kind === 'postgres';
const isReload = ({ replaces }: Plan): boolean => replaces !== undefined;
const replacesRows = (plan: Plan): boolean => isPostgres(plan) && isReload(plan);

export const withReload = (deps: StepDeps, steps: MigrationStepActivities): MigrationStepActivities => {
  /** Returns a result only if `work` refuses. */
  const when = async (
    applies: (plan: Plan) => boolean,
    of: RunRef,
    work: (open: OpenTarget, signal: AbortSignal) => Promise<void>,
  ): Promise<StepResult | undefined> => {
    const plan = await deps.planOf(of.tenant, of.planHash);
    if (!plan || !applies(plan)) return undefined;
    return stepOfTarget(deps, of, async (open, { signal }, reached) => {
      reached();
      try {
        await work(open, signal);
        return undefined;
      } catch (error) {
        if (error instanceof Refused) return stopped(error.text);
        throw error;
      }
    });
  };
  const withIds = async (of: RunRef, result: StepResult): Promise<StepResult> => {
    if (result.verdict === 'passed')
      await when(isReload, of, (open) => inheritEarlierIds(deps, of.tenant, open));
    return result;
  };
  return {
    ...steps,
    probe: async (of) =>
      (await when(replacesRows, of, async (open, signal) => {
        await linkReload(open.target, open.run, runName({ tenant: of.tenant, no: open.plan.replaces ?? '' }));
        await checkReplaceable(open, signal);
      })) ?? steps.probe(of),
    prepareRehearsal: async (of) => withIds(of, await steps.prepareRehearsal(of)),
    checkLoad: async (of) =>
      (await when(replacesRows, { ...of, load: loadName }, checkReplaceable)) ?? steps.checkLoad(of),
    startDelta: async (of) =>
      (await when(isPostgres, of, claimTables)) ?? withIds(of, await steps.startDelta(of)),
    verifyInvariants: async (of) => {
      const result = await steps.verifyInvariants(of);
      const plan = await deps.planOf(of.tenant, of.planHash);
      if (of.frozen || !plan || !isPostgres(plan) || !(plan.replaces || plan.existingRows)) return result;
      const repeated = await stepOfRun(deps, of, async (run) => {
        if (plan.replaces) {
          const replaced = await measureReplaced(run);
          await deps.reports.note(of.tenant, of.no, [
            { load: of.load, part: 'replaced', table: '', at: Date.now(), checks: [], replaced },
          ]);
        }
        return stepResultOf(await repeatedLoadChecks(run));
      });
      return withFindingsOf(repeated, result);
    },
    // In a load-only run, this step directly follows the full comparison.
    setSequences: async (of) => {
      await when((plan) => isPostgres(plan) && plan.loadOnly === true, of, recordDigests);
      return steps.setSequences(of);
    },
  };
};
