import { planReader } from '../../../input/plan-file.ts';
import { crossFieldErrors } from './cross-field.ts';
import type { UpgradePlan } from './rules.ts';
import { upgradePlanFile } from './schema.ts';

/** Validates the plan in isolation. `checkUpgrade` validates it against the master data. */
export const { readPlan: readUpgradePlan, parsePlan: parseUpgradePlan } = planReader<UpgradePlan>(
  upgradePlanFile,
  crossFieldErrors,
);
