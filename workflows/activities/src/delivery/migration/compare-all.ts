/** Compares source and target in full before the go/no-go, and copies again what change capture has missed. */

import type { Difference } from '@perennial/connectors/database/checksum/find-differences';
import { names as jsonList } from '@perennial/connectors/database/postgres/names';
import { textRows } from '@perennial/connectors/database/postgres/session';
import { compareGroups } from '@perennial/connectors/database/verify/compare-groups';
import { type Comparison, compareSides } from '@perennial/connectors/database/verify/compare-sides';
import { rowsIn, summaryOf } from '@perennial/connectors/database/verify/verify-table';
import { verifyTouched } from '@perennial/connectors/database/verify/verify-touched';
import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { isReadAgain } from '@perennial/domain/delivery/migration/plan/delta-method';
import { isKeyless } from '@perennial/domain/delivery/migration/plan/keyless';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import { type CheckResult, verdictOf } from '@perennial/domain/delivery/migration/verdict/rules';
import { asEvidence, evidenceIn, msg, sentences } from '@perennial/messages/message';
import { applyRound } from './capture-gaps.ts';
import { accountsOf } from './counts-of.ts';
import { canRegroup, canRepair } from './delta-table.ts';
import type { StepDeps } from './deps.ts';
import type { Heartbeat } from './heartbeat.ts';
import { copyLargeObjects } from './large-objects.ts';
import { refreshDerived } from './mapping/refresh-derived.ts';
import { loadName, type RunRef, stepOfRun } from './open-run.ts';
import { openTable } from './open-table.ts';
import { failedQuarantineChecks, timingRules } from './quarantine-check.ts';
import { recordChecks } from './record-measured.ts';
import { changedOf, compareWithSource } from './repair-tables.ts';
import { reconcileTables, rereadTables } from './reread-tables.ts';
import type { OpenRun } from './run-context.ts';
import { scopeChecks } from './scope.ts';
import { stepResultOf } from './step-result.ts';
import { verifyJobOf } from './verify-table.ts';

type Outcome = Pick<CheckResult, 'verdict' | 'evidence'>;
type Compared = Map<string, Comparison>;

const isEqual = ({ differences, truncated }: Comparison): boolean => differences.length === 0 && !truncated;
const unequal = (compared: Compared): string[] =>
  [...compared].flatMap(([name, one]) => (isEqual(one) ? [] : [name]));
const countsOf = ({ sourceRows, quarantined }: Comparison) => ({
  rows: sourceRows,
  quarantined: quarantined.length,
});

/**
 * A captured delete waits while rows refer to its row, and a cascade into those may be applied only inside the freeze.
 * The row counts there fail if it is still waiting then.
 */
const withoutPendingDeletes = async (
  run: OpenRun,
  name: string,
  compared: Comparison,
): Promise<Comparison> => {
  if (run.plan.loadOnly || compared.differences.length === 0) return compared;
  const sql = 'SELECT target_key FROM perennial.delta_pending WHERE run = $1 AND name = $2';
  const rows = await textRows(run.target, sql, [run.run, name]);
  const pending = new Set(rows.map(([key]) => JSON.stringify(jsonList(key))));
  const differences = compared.differences.filter(
    ({ kind, key }) => kind !== 'extra' || !pending.has(JSON.stringify(key)),
  );
  return { ...compared, differences };
};

const comparer = (run: OpenRun, { signal, beat }: Heartbeat) => {
  const jobOf = (table: string) => verifyJobOf(run, table, { signal, beat: (rows) => beat({ table, rows }) });
  let applied = 0;

  const compareOnce = async (names: readonly string[]): Promise<Compared> => {
    const compared: Compared = new Map();
    if (names.length > 0) applied += (await applyRound(run, { signal, beat })).applied;
    for (const name of names)
      compared.set(name, await withoutPendingDeletes(run, name, await compareSides(await jobOf(name))));
    return compared;
  };

  /** The source is in use. A captured change disappears once it is applied; one that capture missed stays the same. */
  const compare = async (names: readonly string[]): Promise<Compared> => {
    const first = await compareOnce(names);
    const textOf = (one: Difference): string => JSON.stringify(one);
    for (const [name, again] of await compareOnce(unequal(first))) {
      const before = first.get(name) ?? again;
      const seen = new Set(before.differences.map(textOf));
      const differences = again.differences.filter((one) => seen.has(textOf(one)));
      const truncated = again.truncated || (before.truncated && !isEqual(again));
      first.set(name, { ...again, differences, truncated });
    }
    return first;
  };

  /** Copies the differing rows again, as far as the plan tells where each row is in the target. */
  const repair = async (names: readonly string[]): Promise<void> => {
    const changed = changedOf(await compareWithSource(run, names, { signal, beat }));
    for (const write of [rereadTables, reconcileTables]) applied += (await write(run, changed, signal)).rows;
  };

  /** A target that somebody else has changed is reported, not overwritten. */
  const isIntact = async (name: string): Promise<boolean> =>
    verdictOf(await verifyTouched(await jobOf(name))) === 'passed';

  return { compare, repair, isIntact, applied: () => applied };
};

const isSettledInFreeze = async (run: OpenRun, name: string): Promise<boolean> => {
  const { plan } = run;
  if (plan.loadOnly || isFileSource(plan.source)) return false;
  const open = await openTable(run, name);
  return (
    isReadAgain(plan, open.table, await run.sourceInfo()) &&
    (isKeyless(open.table) || canRepair(plan, open) || canRegroup(run, open))
  );
};

const outcomeOf = (table: string, comparison: Comparison, missed: number | undefined): Outcome => {
  const { differences, truncated } = comparison;
  if (differences.length > 0)
    return {
      verdict: 'failed',
      ...evidenceOf('proof.differs', { table, summary: summaryOf(differences, 0) }),
    };
  if (truncated) return { verdict: 'inconclusive', ...evidenceOf('proof.tooBusy', { table }) };
  const counts = countsOf(comparison);
  return {
    verdict: 'passed',
    ...(missed
      ? evidenceOf('proof.equalAfterRepair', { missed, ...counts })
      : evidenceOf('proof.equal', counts)),
  };
};

export const compareAll =
  (deps: StepDeps) =>
  (of: RunRef): Promise<StepResult> =>
    stepOfRun(deps, of, async (run, beats) => {
      const { compare, repair, isIntact, applied } = comparer(run, beats);
      const compared = await compare(run.plan.tables.map(({ name }) => name));
      const outcomes = new Map<string, Outcome>();
      const missed = new Map<string, number>();
      for (const [name, { differences, sourceRows }] of compared) {
        if (differences.length === 0 || !(await isIntact(name))) continue;
        const changed = rowsIn(differences);
        const evidence = evidenceOf('proof.comparedInFreeze', { changed, rows: sourceRows });
        if (await isSettledInFreeze(run, name)) outcomes.set(name, { verdict: 'passed', ...evidence });
        else missed.set(name, changed);
      }
      await repair([...missed.keys()]);
      for (const [name, again] of await compare([...missed.keys()])) compared.set(name, again);
      const refreshed = await refreshDerived(run, beats, false);
      const results = [...compared].map(([table, comparison]): CheckResult & { table: string } => ({
        level: 'L2',
        id: 'comparison',
        table,
        ...(outcomes.get(table) ?? outcomeOf(table, comparison, missed.get(table))),
      }));
      const merging = new Set(run.plan.tables.filter(({ mergeOn }) => mergeOn).map(({ name }) => name));
      for (const result of results) {
        if (!merging.has(result.table) || result.verdict !== 'passed') continue;
        const { conflicting } = await compareGroups(await verifyJobOf(run, result.table, beats));
        if (conflicting === 0) continue;
        const conflicts = msg('mapping.mergeConflicts', { rows: conflicting });
        Object.assign(result, asEvidence(sentences(evidenceIn(result), conflicts)));
      }
      const checks = results.map(({ table, ...check }) => ({ ...check, id: table }));
      await recordChecks(deps, { ...of, load: loadName, part: 'comparison', checks });
      const largeObjects = await copyLargeObjects(deps, of, run, beats.signal);
      // The rows that others wait for may be copied only inside the freeze.
      const quarantined = await failedQuarantineChecks(run, run.plan.loadOnly ? [] : timingRules);
      return stepResultOf(
        [...results, ...quarantined, ...largeObjects, ...(await scopeChecks(deps, of, run))],
        {
          counts: { applied: applied() + refreshed },
          accounts: await accountsOf(run),
        },
      );
    });
