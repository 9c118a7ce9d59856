/** Gives a reload the ids of the load that it replaces. */
import { idMapNames, inheritIds } from '@perennial/connectors/database/mapping/id-map';
import { newIdOf } from '@perennial/domain/delivery/migration/expression/ids';
import type { TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import type { StepDeps } from '../deps.ts';
import type { OpenTarget } from '../run-context.ts';
import { numberOf, replacedRuns } from './earlier-loads.ts';

/** Of the run's last plan that has entries with all of these `names`. */
const tablesOfRun = async (
  { reports }: StepDeps,
  tenant: string,
  no: string,
  names: readonly string[],
): Promise<TablePlan[]> => {
  const sources = await reports.sources({ tenant, actor: systemActor, requestId: no }, no);
  const versions = [...(sources?.plans.values() ?? [])].map(({ tables }) => tables);
  return versions.findLast((tables) => names.every((name) => tables.some((one) => one.name === name))) ?? [];
};

const likenesses: ((table: TablePlan) => string)[] = [
  ({ to, from, where }) => JSON.stringify([to, from, where]),
  ({ to, from }) => JSON.stringify([to, from]),
  ({ to }) => to,
];

/** The earlier name of a renamed entry, if exactly one entry on each side fits. */
const formerName = (table: TablePlan, added: TablePlan[], gone: TablePlan[]): string | undefined =>
  likenesses.flatMap((of) => {
    const isAlike = (one: TablePlan): boolean => of(one) === of(table);
    const candidates = gone.filter(isAlike);
    return candidates.length === 1 && added.filter(isAlike).length === 1 ? candidates : [];
  })[0]?.name;

export const inheritEarlierIds = async (deps: StepDeps, tenant: string, open: OpenTarget): Promise<void> => {
  const { plan, target, run, schema } = open;
  const tables = plan.tables.filter(newIdOf);
  if (tables.length === 0) return;
  const maps = await idMapNames(target);
  // A staging database holds no other maps than those that were copied into it for this run.
  const runs = plan.target.kind === 'mysql' ? [...maps.keys()] : await replacedRuns(open);
  // Each map contains the one that it has inherited.
  const earlier = runs.find((one) => one !== run && maps.has(one));
  if (earlier === undefined) return;
  const names = maps.get(earlier) ?? [];
  const added = tables.filter(({ name }) => !names.includes(name));
  const before = added.length === 0 ? [] : await tablesOfRun(deps, tenant, numberOf(earlier), names);
  const gone = before.filter((one) => newIdOf(one) && tables.every(({ name }) => name !== one.name));
  for (const table of tables) {
    const name = added.includes(table) ? formerName(table, added, gone) : table.name;
    const column = newIdOf(table)?.column;
    if (name !== undefined && column !== undefined)
      await inheritIds(
        target,
        { run, name: table.name, table: table.to, schema, column },
        { run: earlier, name },
      );
  }
};
