import { type ClockGoal, clockGoals, type EscalationStep } from '../../sla/policy/rules.ts';
import { targetOf } from '../duration/target.ts';
import { hoursOf } from '../hours/normalize.ts';
import type { ClockPolicyOf, HoursRef } from '../rules.ts';
import type { ClockFile, StepFile } from './schema.ts';
import { parseStepAt } from './step-at.ts';

export const goalOf = (name: string): ClockGoal | undefined => clockGoals.find((goal) => goal === name);

const ascending = (values: readonly number[]): number[] => [...new Set(values)].sort((a, b) => a - b);

const stepOf = ({ at, time = 'open', to }: StepFile): EscalationStep => {
  const parsed = typeof at === 'string' ? parseStepAt(at, time) : at;
  if ('fault' in parsed) throw new TypeError(`${at}: ${parsed.fault.message}`);
  return { at: parsed, to };
};

/** Takes a clock that has passed all checks. */
export const policyOf = (file: ClockFile): ClockPolicyOf<HoursRef> => {
  const {
    name,
    kind = 'sla',
    target,
    targetMs,
    startsOn = 'opened',
    warnAtPct = [50, 80],
    steps = [],
  } = file;
  const goal = file.goal ?? goalOf(name);
  const written = targetMs === undefined ? target : { ms: targetMs };
  if (goal === undefined || written === undefined) throw new TypeError(`clock ${name} was not checked`);
  return {
    name,
    goal,
    kind,
    target: targetOf(written),
    hours: hoursOf(file.hours),
    pausesOn: file.pausesOn ?? (kind === 'regulatory' ? [] : ['customer', 'window']),
    startsOn,
    warnAtPct: ascending(warnAtPct),
    steps: steps.map(stepOf),
  };
};
