import { upgradeReportMessages } from '@perennial/messages/delivery/upgrade-report';
import { inBothLanguages } from '@perennial/messages/translate';
import { type CheckKind, checkKinds } from '../../../desk/ticket/rules.ts';
import type { ChangeCheck } from '../../change/rules.ts';
import type { PlanParts } from '../manual/scripted.ts';
import { dataCheck, type StepRun } from './rules.ts';

export type CheckedStep = Pick<StepRun, 'id' | 'stage' | 'verdict' | 'warning' | 'reported'>;

const partOf = { function: 'checks', data: 'invariants', regression: 'regression' } as const;

const latest = (steps: CheckedStep[], id: string): CheckedStep | undefined =>
  steps.findLast((step) => step.id === id && (step.stage === 'verify' || step.stage === 'soak'));

/** Undefined stands for a missing result. */
const resultsOf = (kind: CheckKind, plan: PlanParts, steps: CheckedStep[]): (CheckedStep | undefined)[] => {
  const results = (plan[partOf[kind]] ?? []).map(({ id }) => latest(steps, id));
  const compared = kind === 'data' && latest(steps, dataCheck);
  // Its warning may say that nothing could be compared.
  if (compared && !compared.warning) results.push(compared);
  return results.length > 0 ? results : [undefined];
};

/** A change record's checks, from the steps of each upgraded site. A kind without a clear result at all of them is left out. */
export const verifiedChecks = (plan: PlanParts, sites: CheckedStep[][]): ChangeCheck[] =>
  checkKinds.flatMap((kind): ChangeCheck | [] => {
    const results = sites.flatMap((steps) => resultsOf(kind, plan, steps));
    if (results.some((one) => one?.verdict === 'failed')) return { kind, result: 'fail' };
    if (results.length === 0 || results.some((one) => one?.verdict !== 'passed')) return [];
    const caveats: ('includesReports' | 'invariantsOnly')[] = [];
    if (results.some((one) => one?.reported)) caveats.push('includesReports');
    if (kind === 'data' && sites.some((steps) => latest(steps, dataCheck)?.warning))
      caveats.push('invariantsOnly');
    const note = caveats.map((key) => inBothLanguages(upgradeReportMessages, ' ', (t) => t(key))).join(' ');
    return { kind, result: 'pass', ...(note && { note }) };
  });
