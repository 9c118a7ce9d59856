/** Finds entries of the new system that a rollback leaves behind because the plan does not migrate their table or column. */
import {
  baselineOf,
  type Digests,
  type Migrated,
  postgresCatalog,
  saveBaseline,
  unmigratedDigests,
} from '@perennial/connectors/database/delta/reverse/unmigrated';
import { evidenceOf } from '@perennial/domain/migration/message';
import { cutsOverIntoMysql } from '@perennial/domain/migration/plan/cuts-over-into-mysql';
import type { CheckResult } from '@perennial/domain/migration/verdict/rules';
import { withPort } from './delivery/mirror.ts';
import type { OpenRun } from './run-context.ts';

const namesShown = 12;

const digestsOf = async (run: OpenRun, migrated: Migrated): Promise<Digests> =>
  cutsOverIntoMysql(run.plan)
    ? withPort(run, async (port) => unmigratedDigests(await port.catalog(), migrated))
    : unmigratedDigests(await postgresCatalog(run.target, run.schema, migrated), migrated);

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

export const unmigratedChecks = async (run: OpenRun): Promise<CheckResult[]> => {
  const baseline = await baselineOf(run.target, run.run);
  if (!baseline) return [];
  const before = new Map(baseline.digests);
  const now = await digestsOf(run, baseline.migrated);
  const names = now.flatMap(([name, digest]) => (before.get(name) === digest ? [] : name));
  if (names.length === 0) return [];
  const list = [...names.slice(0, namesShown), ...(names.length > namesShown ? ['…'] : [])].join(', ');
  const evidence = evidenceOf('reverse.unmigrated', { count: names.length, list });
  return [{ level: 'L0', id: 'back.unmigrated', verdict: 'failed', ...evidence }];
};
