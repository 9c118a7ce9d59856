/** Target tables that hold rows of more than one origin: several tables of the plan, or rows from before the run. */

import { indexedBy } from '../indexed.ts';
import type { Plan, TablePlan } from './rules.ts';

type Writing = Pick<Plan, 'tables' | 'existingRows'>;

const byTarget = indexedBy<TablePlan>(({ to, splits = [] }) => [to, ...splits.map(({ into }) => into)]);

export const plansWriting = ({ tables }: Writing, target: string): TablePlan[] => byTarget(tables, target);

export const isShared = (plan: Writing, target: string): boolean =>
  plan.existingRows?.includes(target) === true || plansWriting(plan, target).length > 1;

/** The writer under whose name rows of no known origin are reported. It does not depend on the order of `tables`. */
export const defaultWriterOf = (plan: Writing, target: string): string | undefined =>
  plansWriting(plan, target)
    .map(({ name }) => name)
    .toSorted()[0];
