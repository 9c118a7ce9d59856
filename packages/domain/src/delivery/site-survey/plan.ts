import type { ScriptedPlan } from '../upgrade/plan/rules.ts';
import { isBuiltInSave } from '../upgrade/site/terms/rules.ts';

/** The built-in steps in a plan from an earlier release save one database, whatever the site's list says. */
export const isSurveyed = ({ version, data, recipe: { backup, snapshot } }: ScriptedPlan): boolean =>
  version === 2 &&
  data !== undefined &&
  ![backup, snapshot].some((step) => isBuiltInSave(step?.run) && !step?.run.includes('PERENNIAL_FILES'));
