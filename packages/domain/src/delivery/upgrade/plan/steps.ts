import type { PlanStep, Recipe, Step } from './rules.ts';

/** All steps in execution order. */
export const recipeSteps = <S extends PlanStep>({
  scratch = [],
  backup,
  restoreCheck,
  drain,
  stop,
  snapshot,
  apply,
  migrate,
}: Recipe<S>): (S | Step)[] => [
  ...scratch,
  backup,
  restoreCheck,
  ...(drain ? [drain] : []),
  ...(stop ? [stop] : []),
  ...(snapshot ? [snapshot] : []),
  ...apply,
  ...migrate,
];
