import { orderOf } from '@perennial/domain/delivery/migration/check/order';
import { expandPlan, needsExpansion } from '@perennial/domain/delivery/migration/plan/expand';
import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type { SchemaInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type { OpenRun } from './run-context.ts';
import { whileUnchanged } from './while-unchanged.ts';

const expansions = whileUnchanged<Plan>();

/** Changes are applied in the plan's order, which `plainTables` has no way to state. Re-reading derived rows needs parents first. */
const parentsFirst = (plan: Plan, target: SchemaInfo): Plan => {
  const wave = new Map(orderOf(plan, target).waves.flatMap((names, i) => names.map((name) => [name, i])));
  const tables = plan.tables.toSorted((a, b) => (wave.get(a.name) ?? 0) - (wave.get(b.name) ?? 0));
  return { ...plan, tables };
};

/** The run with every column of its plan written out, as far as the activity has read the schemas. */
export const expandRun = async (run: OpenRun): Promise<OpenRun> => {
  const hasDerivedRows = run.plan.queries !== undefined || run.plan.tables.some(({ mergeOn }) => mergeOn);
  if (!hasDerivedRows && !needsExpansion(run.only ?? run.plan.tables, run.namesOnly)) return run;
  const [source, target] = await Promise.all([run.sourceInfo(), run.targetInfo()]);
  if (run.only) return { ...run, plan: expandPlan(run.plan, source, target) };
  const cached = await expansions(run);
  cached.value ??= parentsFirst(expandPlan(run.plan, source, target), target);
  return { ...run, plan: cached.value };
};
