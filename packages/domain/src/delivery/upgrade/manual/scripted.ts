/** Separates what a plan's people do from what Perennial runs. Sites and agents see only the latter. */
import type { PlanStep, Recipe, ScriptedPlan, Step, UpgradePlan } from '../plan/rules.ts';
import { isInstruction, isManual, type PerformerRole } from './rules.ts';

export type PlanParts = Partial<Pick<UpgradePlan, 'checks' | 'regression' | 'invariants'>> & {
  recipe?: Partial<Recipe<PlanStep>>;
};

/** Every instruction of a plan, with its JSON pointer. */
export const instructionsIn = ({
  recipe = {},
  checks = [],
  regression = [],
  invariants = [],
}: PlanParts): { path: string; role: PerformerRole }[] => [
  ...Object.entries(recipe).flatMap(([name, steps]) =>
    [steps ?? []].flat().flatMap((step, i) =>
      (['run', 'undo'] as const).flatMap((direction) => {
        const work = step[direction];
        const path = `/recipe/${name}${Array.isArray(steps) ? `/${i}` : ''}/${direction}`;
        return isInstruction(work) ? { path, role: work.role } : [];
      }),
    ),
  ),
  ...Object.entries({ checks, regression, invariants }).flatMap(([part, list]) =>
    list.flatMap(({ probe }, i) =>
      probe.kind === 'manual' ? { path: `/${part}/${i}/probe`, role: probe.role } : [],
    ),
  ),
];

export const hasInstructions = (plan: PlanParts): boolean => instructionsIn(plan).length > 0;

/** A step needs a `run` even if only its `undo` is a script. Should it ever be ordered, it fails. */
const neverRuns = 'exit 1';

export const scriptedStep = ({ run, undo, ...step }: PlanStep): Step => ({
  ...step,
  run: isInstruction(run) ? neverRuns : run,
  ...(typeof undo === 'string' && { undo }),
});

export const scriptedRecipe = ({
  version,
  prerequisites,
  scratch,
  apply,
  migrate,
  ...steps
}: Partial<Recipe<PlanStep>>): Partial<Recipe> => ({
  ...Object.fromEntries(
    Object.entries(steps).flatMap(([name, step]) => (step ? [[name, scriptedStep(step)]] : [])),
  ),
  ...(version && !isInstruction(version.run) && { version: scriptedStep(version) }),
  ...(prerequisites && !isInstruction(prerequisites.run) && { prerequisites: scriptedStep(prerequisites) }),
  ...(scratch && { scratch }),
  ...(apply && { apply: apply.map(scriptedStep) }),
  ...(migrate && { migrate: migrate.map(scriptedStep) }),
});

export const measuredOnly = <C extends { probe: { kind: string } }>(checks: readonly C[]) =>
  checks.filter((check): check is Exclude<C, { probe: { kind: 'manual' } }> => !isManual(check));

const isScripted = (plan: UpgradePlan): plan is ScriptedPlan => !hasInstructions(plan);

/** Returns a plan without instructions as it is, so that its hash cannot change. */
export const scriptedPlan = (plan: UpgradePlan): ScriptedPlan =>
  isScripted(plan)
    ? plan
    : {
        ...plan,
        recipe: {
          backup: scriptedStep(plan.recipe.backup),
          restoreCheck: scriptedStep(plan.recipe.restoreCheck),
          apply: [],
          migrate: [],
          ...scriptedRecipe(plan.recipe),
        },
        checks: measuredOnly(plan.checks),
        regression: measuredOnly(plan.regression),
        invariants: measuredOnly(plan.invariants),
      };
