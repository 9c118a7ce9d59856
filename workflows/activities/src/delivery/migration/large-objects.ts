/** The steps of a plan with `largeObjects`. Each returns no check for other plans. */
import {
  createLargeObjectLedger,
  largeObjectLedger,
} from '@perennial/connectors/database/large-objects/ledger';
import { largeObjectStore } from '@perennial/connectors/database/large-objects/store';
import {
  agreedDigests,
  copyToSource,
  copyToTarget,
  differingIn,
  discardCopies,
  laterChanges,
  type Sides,
  type Synced,
  takenIds,
} from '@perennial/connectors/database/large-objects/sync';
import { isRefusal } from '@perennial/connectors/database/target/run-ddl';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import type { CheckResult } from '@perennial/domain/delivery/migration/verdict/rules';
import type { StepDeps } from './deps.ts';
import { loadName, type RunRef } from './open-run.ts';
import { recordChecks } from './record-measured.ts';
import type { OpenRun, OpenTarget } from './run-context.ts';

type Outcome = Omit<CheckResult, 'level' | 'id'>;

const some = (ids: readonly string[]) => ({ count: ids.length, ids: ids.slice(0, 5).join(', ') });

const outcomeOf = ({ total, taken, differing }: Synced): Outcome => {
  if (taken.length > 0) return { verdict: 'failed', ...evidenceOf('largeObjects.taken', some(taken)) };
  if (differing.length > 0)
    return { verdict: 'failed', ...evidenceOf('largeObjects.differ', some(differing)) };
  return { verdict: 'passed', ...evidenceOf('largeObjects.equal', { count: total }) };
};

const targetSide = ({ target, schema, run }: OpenTarget): Omit<Sides, 'source'> => ({
  target: largeObjectStore(target, schema),
  ledger: largeObjectLedger(target, run),
});

const check = async (
  run: OpenRun,
  work: (sides: Sides) => Promise<Outcome | undefined>,
): Promise<CheckResult[]> => {
  const source = run.source.largeObjects;
  if (!run.plan.largeObjects || source === undefined) return [];
  const outcome = await work({ source, ...targetSide(run) }).catch((error: unknown): Outcome => {
    if (!isRefusal(error)) throw error;
    return { verdict: 'failed', ...evidenceOf('largeObjects.refused', { reason: error.message }) };
  });
  return outcome ? [{ level: 'L1', id: 'large-objects', ...outcome }] : [];
};

/** Large objects belong to no schema, so a rehearsal cannot copy them. It only looks for OIDs that are taken. */
export const rehearseLargeObjects = (run: OpenRun): Promise<CheckResult[]> =>
  check(run, async (sides) => {
    const taken = await takenIds(sides);
    return taken.length === 0 ? undefined : outcomeOf({ total: 0, taken, differing: [] });
  });

export const copyLargeObjects = async (
  deps: StepDeps,
  of: RunRef,
  run: OpenRun,
  signal: AbortSignal,
): Promise<CheckResult[]> => {
  const { application, tables } = run.plan;
  const checks = await check(run, async (sides) => {
    await createLargeObjectLedger(run.target);
    const owner = application?.role ?? (await sides.target.usualOwner(tables[0]?.to ?? ''));
    return outcomeOf(await copyToTarget(sides, owner, signal));
  });
  if (checks.length > 0) await recordChecks(deps, { ...of, load: loadName, part: 'large-objects', checks });
  return checks;
};

/** Without reverse replication, a changed object stops the rollback, as a written row does. */
export const returnLargeObjects = (run: OpenRun): Promise<CheckResult[]> =>
  check(run, async (sides) => {
    const { rollback, tables } = run.plan;
    if (rollback?.strategy === 'reverse-delta')
      return outcomeOf(await copyToSource(sides, await sides.source.usualOwner(tables[0]?.from ?? '')));
    const { now, written, deleted } = await laterChanges(sides);
    return outcomeOf({ total: now.size, taken: [], differing: [...written.map(([id]) => id), ...deleted] });
  });

export const discardLargeObjects = (run: OpenTarget): Promise<void> => discardCopies(targetSide(run));

/** Compares the target with the ledger. The source is compared by its OIDs, and with `deep` by content. */
export const proveLargeObjects = (
  run: OpenRun,
  { deep, inService }: { deep: boolean; inService: boolean },
): Promise<CheckResult[]> =>
  check(run, async ({ source, target, ledger }) => {
    const agreed = agreedDigests(await ledger.read());
    const inSource = await source.transaction(async () => [
      ...(await source.ids()).filter((id) => !agreed.has(id)),
      ...(deep ? await differingIn(source, agreed) : []),
    ]);
    const inTarget = await target.transaction(() => differingIn(target, agreed));
    if (inService && inSource.length === 0 && inTarget.length > 0)
      return { verdict: 'inconclusive', ...evidenceOf('largeObjects.changedLater', some(inTarget)) };
    return outcomeOf({ total: agreed.size, taken: [], differing: [...new Set([...inSource, ...inTarget])] });
  });
