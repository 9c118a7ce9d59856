import { salvage } from '../../../input/salvage.ts';
import type { UpgradePlan } from './rules.ts';
import { upgradePlanFile } from './schema.ts';

/** A plan without its invalid fields. */
export type ValidPlanFields = Partial<UpgradePlan>;

const anyField = upgradePlanFile.partial();

/** Keeps the valid fields for the master data checks, so that the author sees all errors at once. */
export const validPlanFields = (value: unknown): ValidPlanFields =>
  salvage<ValidPlanFields>(anyField, value)?.fields ?? {};
