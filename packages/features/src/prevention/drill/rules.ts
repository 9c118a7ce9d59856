/** Disaster-recovery drills: their steps, and what a drill has proved. */

export const drillStates = [
  'awaitingApproval',
  'running',
  'passed',
  'failed',
  'inconclusive',
  'cancelled',
] as const;
export type DrillState = (typeof drillStates)[number];

export const drillPhases = [
  'prepare',
  'restore',
  'recover',
  'attachments',
  'heartbeat',
  'check',
  'compare',
  'clean-up',
] as const;
export type DrillPhase = (typeof drillPhases)[number];

/** `inconclusive` says nothing about the backup: the step could not run, or was interrupted. */
export const outcomes = ['passed', 'failed', 'inconclusive'] as const;
export type Outcome = (typeof outcomes)[number];

/** `id` is the phase, or `check/{id}` for a data check, which has a `name`. */
export type PlannedStep = { id: string; phase: DrillPhase; name?: string | undefined; timeoutMs: number };

export type DrillStep = PlannedStep & {
  outcome: Outcome;
  startedAt: number;
  endedAt: number;
  /** The script's `name=value` lines. */
  facts: Record<string, string>;
  /** The rest of what it printed. */
  detail: string;
};

export type Target = { ms: number; source: 'contract' | 'policy' };
export type Targets = { rpo: Target; rto: Target };

export const drillFindings = [
  'stepFailed',
  'rpoMissed',
  'rtoMissed',
  'incomplete',
  'unconfirmed',
  'clockAhead',
  'notCleanedUp',
] as const;
export type DrillFinding = (typeof drillFindings)[number];

export const comparisons = ['complete', 'partial', 'differs'] as const;

export type DrillResult = {
  outcome: Outcome;
  findings: DrillFinding[];
  backup?: string | undefined;
  /** How many attachments were restored. Absent if the drill covers only the database. */
  files?: number | undefined;
  /** Of the copy with the live site. Absent if they were not compared. */
  comparison?: (typeof comparisons)[number] | undefined;
  /** Whether the scripts could check that they cannot write to the repository. They cannot for a remote one. */
  readOnlyVerified: boolean;
  /** The instant of the assumed failure and the newest heartbeat in the copy, both by the site's clocks. */
  declaredAt?: number | undefined;
  recoveredTo?: number | undefined;
  rpoMs?: number | undefined;
  rtoMs?: number | undefined;
};

export const cleanUp = 'clean-up';

/** A heartbeat later than the failure by more than this means a wrong clock or time zone. */
const toleranceMs = 5_000;

/** A drill passes only if every planned step has passed, both targets are met, and the copy has all of the site. */
export const resultOf = (
  planned: readonly PlannedStep[],
  steps: readonly DrillStep[],
  { rpo, rto }: Targets,
): DrillResult => {
  const passed = (id: string) => steps.find((step) => step.id === id && step.outcome === 'passed');
  const instant = (id: string, fact: string): number | undefined =>
    Number(passed(id)?.facts[fact]) || undefined;
  const [prepare, declaredAt, heartbeat] = [
    passed('prepare'),
    instant('prepare', 'declared'),
    instant('heartbeat', 'heartbeat'),
  ];
  const recoveredTo = heartbeat && Math.min(heartbeat, instant('attachments', 'heartbeat') ?? Infinity);
  const compared = steps.find(({ id }) => id === 'compare');
  const comparison = comparisons.find((one) => one === compared?.facts.comparison);
  const isUncompared =
    planned.some(({ id }) => id === 'compare') && !passed('compare') && comparison !== 'partial';
  const work = planned.filter(({ id }) => id !== cleanUp && id !== 'compare').map(({ id }) => passed(id));
  const last = work.every(Boolean) ? work.at(-1) : undefined;
  const lostMs = declaredAt === undefined || recoveredTo === undefined ? undefined : declaredAt - recoveredTo;
  const clockAhead = (lostMs ?? 0) < -toleranceMs;
  const rpoMs = lostMs === undefined || clockAhead ? undefined : Math.max(0, lostMs);
  const rtoMs = prepare && last && last.endedAt - prepare.startedAt;
  const stepFailed = steps.some(({ id, outcome }) => outcome === 'failed' && id !== cleanUp);
  const incomplete = !stepFailed && (rtoMs === undefined || lostMs === undefined || isUncompared);
  const has: Record<DrillFinding, boolean> = {
    stepFailed,
    rpoMissed: (rpoMs ?? 0) > rpo.ms,
    rtoMissed: (rtoMs ?? 0) > rto.ms,
    incomplete,
    unconfirmed: !stepFailed && !incomplete && comparison !== 'complete',
    clockAhead,
    notCleanedUp: !passed(cleanUp),
  };
  const findings = drillFindings.filter((finding) => has[finding]);
  const failed = stepFailed || has.rpoMissed || has.rtoMissed;
  return {
    outcome: failed ? 'failed' : findings.length > 0 ? 'inconclusive' : 'passed',
    findings,
    declaredAt,
    recoveredTo,
    rpoMs,
    rtoMs,
    backup: prepare?.facts.backup,
    files: Number((passed('attachments') ?? passed('restore'))?.facts.files) || undefined,
    comparison,
    readOnlyVerified: prepare?.facts.repository === 'read-only',
  };
};
