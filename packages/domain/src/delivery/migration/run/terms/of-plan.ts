import { type KnownHours, phaseHours } from '../../../../platform/flow/phase-plan/of-plan.ts';
import { type Phase, type Plan, phases } from '../../plan/rules.ts';
import { type RunTerms, termsOf } from './rules.ts';

/** Phases that wait for people. All others are automated and run around the clock. */
export const waitingPhases: Partial<Record<Phase, { workingDays?: number }>> = {
  'requirements': {},
  'approval': { workingDays: 3 },
  'reconciliation': { workingDays: 3 },
  'go-no-go': { workingDays: 3 },
};

/** The terms of a run, with the hours by which its phases count. */
export const runTermsOf = (plan: Plan, known: KnownHours): RunTerms => ({
  ...termsOf(plan),
  hours: phaseHours(phases, plan.phases ?? {}, waitingPhases, known),
});
