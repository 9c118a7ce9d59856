import { z } from 'zod';
import { planReader } from '../../../input/plan-file.ts';
import { withPlainTables } from './plain-tables.ts';
import { repeatedFaults } from './repeated.ts';
import { requirementFaults } from './requirement-faults.ts';
import type { Plan } from './rules.ts';
import { planFile } from './schema.ts';

/** Validates only the plan's text; `checkPlan` validates it against the databases. */
export const { readPlan, parsePlan } = planReader<Plan>(
  z.preprocess(withPlainTables, planFile),
  (value) => repeatedFaults(withPlainTables(value)),
  requirementFaults,
);
