/** What a plan says about the run itself; all the workflow knows of it besides its hash. */
import type { PhaseHours } from '../../../../platform/flow/phase-plan/rules.ts';
import type { Phase, Plan } from '../../plan/rules.ts';

export type RunTerms = {
  plannedMs: Record<Phase, number>;
  /** Of phases that do not count around the clock. */
  hours?: Partial<Record<Phase, PhaseHours>>;
  /** Lanes of one table. */
  lanes: number;
  rehearsals: number;
  policies: { 'load': string; 'go-no-go'?: string; 'rollback-late'?: string; 'reconciliation'?: string };
  /** Ids of the cut-over checklist: each is confirmed by name with `cutover`. */
  checklist: string[];
  countdownMs: number;
  freezeMs: number;
  reverseWindowMs: number;
  /**
   * Applies the changes made during the copy before verification. Otherwise, rows whose parents were inserted
   * after their table was read would stay quarantined. Absent in runs of earlier releases.
   */
  followsFirst?: true;
  /** The workflow's own blockers have message codes. Absent in older runs. */
  storesCodes?: true;
  /** The same for accepted risks, and for why a cutover or a rollback was cancelled. */
  storesReasonCodes?: true;
  /**
   * A rehearsal includes thresholds and smoke checks, and a full comparison precedes each request for a go. Runs of earlier
   * releases get it on upgrade.
   */
  fullChecks?: true;
  /** The run closes after the phase `verify`, or after `reconciliation` if it has a policy for that. */
  loadOnly?: true;
  /** The verified rows are delivered from staging into the target. */
  delivers?: true;
  /** The run has staged values, which are removed before it ends. */
  staged?: true;
  /** A load may be a trial, so the customer is asked to sign its reconciliation only after `request-sign-off`. */
  notInService?: true;
  /** The load approval of an earlier trial load, which covers this run too. The phase `approval` is left out. */
  approvedBy?: string;
};

const minute = 60_000;
const hour = 60 * minute;
const day = 24 * hour;

const defaultMs: Record<Phase, number> = {
  'requirements': hour,
  'profile': 2 * hour,
  'rehearsal': day,
  'approval': 3 * day,
  'load': 8 * hour,
  'verify': 2 * hour,
  'reconciliation': 3 * day,
  'delta': hour,
  'go-no-go': 3 * day,
  'cut-over': hour,
  'smoke': 30 * minute,
  'hypercare': 14 * day,
};

export const termsOf = (plan: Plan): RunTerms => {
  const { approvals, cutover } = plan;
  const said = Object.fromEntries(
    Object.entries(plan.phases ?? {}).flatMap(([phase, { plannedMs: ms, workingDays }]) => {
      // For working days, the calendar determines the actual duration.
      const planned = ms ?? (workingDays === undefined ? undefined : workingDays * day);
      return planned === undefined ? [] : [[phase, planned]];
    }),
  );
  const plannedMs = { ...defaultMs, hypercare: plan.hypercareMs ?? defaultMs.hypercare, ...said };
  return {
    plannedMs,
    lanes: plan.chunk?.lanes ?? 2,
    rehearsals: plan.rehearsals?.count ?? 1,
    policies: {
      'load': approvals.load,
      ...(plan.loadOnly && plan.version >= 3 ? { reconciliation: 'customer' } : {}),
      ...(approvals.goNoGo === undefined ? {} : { 'go-no-go': approvals.goNoGo }),
      ...(approvals.rollbackLate === undefined ? {} : { 'rollback-late': approvals.rollbackLate }),
    },
    checklist: (cutover?.checklist ?? []).map(({ id }) => id),
    countdownMs: cutover?.countdownMs ?? 10 * minute,
    freezeMs: cutover?.freezeMs ?? hour,
    reverseWindowMs: cutover?.reverseWindowMs ?? 3 * day,
    followsFirst: true,
    storesCodes: true,
    storesReasonCodes: true,
    fullChecks: true,
    ...(plan.loadOnly ? { loadOnly: true } : {}),
    ...(plan.target.kind === 'mysql' ? { delivers: true } : {}),
    ...(plan.notInService ? { notInService: true } : {}),
    ...(plan.staging ? { staged: true } : {}),
  };
};

/** Those of `phases` that a run with these terms goes through. */
export const phasesUnder = (
  phases: readonly Phase[],
  terms: {
    loadOnly?: true | undefined;
    approvedBy?: string | undefined;
    policies: { load: string; reconciliation?: string | undefined };
  },
): Phase[] => {
  if (!terms.loadOnly) return phases.filter((phase) => phase !== 'reconciliation');
  return phases
    .slice(0, phases.indexOf(terms.policies.reconciliation ? 'reconciliation' : 'verify') + 1)
    .filter((phase) => phase !== 'approval' || terms.approvedBy === undefined);
};
