/** Finds entries of the new system that a rollback leaves behind because the plan does not migrate their table or column. */
import {
  type Baseline,
  baselineOf,
  type Digests,
  type Migrated,
  postgresCatalog,
  saveBaseline,
  unmigratedDigests,
} from '@perennial/connectors/database/delta/reverse/unmigrated';
import type { StepResult } from '@perennial/definitions/delivery/migration/activities';
import { evidenceOf } from '@perennial/domain/delivery/migration/message';
import { cutsOverIntoMysql } from '@perennial/domain/delivery/migration/plan/cuts-over-into-mysql';
import { maxUnmigratedList, unmigratedFinding } from '@perennial/domain/delivery/migration/run/rules';
import { shorten } from '@perennial/domain/text/rules';
import { withPort } from './delivery/mirror.ts';
import type { OpenRun } from './run-context.ts';
import { passed } from './step-result.ts';

const digestsOf = async (run: OpenRun, migrated: Migrated, skipped: string[] = []): Promise<Digests> =>
  cutsOverIntoMysql(run.plan)
    ? withPort(run, async (port) => unmigratedDigests(await port.catalog(), migrated, skipped))
    : unmigratedDigests(await postgresCatalog(run.target, run.schema, migrated), migrated, skipped);

/** Runs before the go/no-go, so that it adds nothing to the freeze. */
export const noteUnmigrated = async (run: OpenRun): Promise<void> => {
  if (run.plan.rollback?.strategy !== 'reverse-delta') return;
  const parts = run.plan.tables.flatMap(({ to, columns, splits = [] }) => [{ into: to, columns }, ...splits]);
  const migrated: Migrated = [...Map.groupBy(parts, ({ into }) => into)].map(([table, own]) => [
    table,
    own.flatMap(({ columns }) => columns.map(({ to }) => to)),
  ]);
  await saveBaseline(run.target, run.run, { migrated, digests: await digestsOf(run, migrated) });
};

const changedSince = async (
  run: OpenRun,
  { migrated, digests }: Baseline,
  skipped?: string[],
): Promise<string[]> => {
  const before = new Map(digests);
  const now = await digestsOf(run, migrated, skipped);
  return now.flatMap(([name, digest]) => (before.get(name) === digest ? [] : name));
};

const resultOf = (names: string[]): StepResult => {
  if (names.length === 0) return passed();
  const list = shorten(names.toSorted().join(', '), maxUnmigratedList);
  const evidence = evidenceOf('reverse.unmigrated', { count: names.length, list });
  return { verdict: 'failed', findings: [{ id: unmigratedFinding, verdict: 'failed', ...evidence }] };
};

/** Before a rollback's freeze. */
export const checkUnmigrated = async (run: OpenRun): Promise<StepResult> => {
  const baseline = await baselineOf(run.target, run.run);
  if (!baseline) return passed();
  const changed = await changedSince(run, baseline);
  await saveBaseline(run.target, run.run, { ...baseline, changed });
  return resultOf(changed);
};

/** During the freeze, for what users saved after the notice to stop. It skips what the first check has named. */
export const recheckUnmigrated = async (run: OpenRun): Promise<StepResult> => {
  const baseline = await baselineOf(run.target, run.run);
  if (!baseline) return passed();
  const { changed = [] } = baseline;
  const late = await changedSince(run, baseline, changed);
  return resultOf(late.length === 0 ? [] : [...changed, ...late]);
};
