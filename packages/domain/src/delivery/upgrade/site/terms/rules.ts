/** The only plan settings that the site workflow sees, besides the hash. */

import type { PerformerRole, TaskKind, TaskTerms } from '../../manual/rules.ts';
import type { PlanCheck, PlanInvariant, PlanStep, UpgradePlan } from '../../plan/rules.ts';
import type { CopyPolicy } from '../../safety-copy/rules.ts';
import type { prerequisitesCheck, SiteUpgrade, StageRun, versionCheck } from '../rules.ts';

export type StepTerms = {
  id: string;
  timeoutMs: number;
  hasUndo: boolean;
  undoRestores?: true;
  /** Set if a person does it. */
  runBy?: PerformerRole;
  undoBy?: PerformerRole;
};

/** The checks that people make: `before` in the pre-flight, `after` in each verification. */
export type ManualTerms = Record<'before' | 'after' | 'invariants', TaskTerms[]>;

export type SiteTerms = {
  /** Only for the scratch copy of a rehearsal: the steps that make it. */
  scratch?: StepTerms[];
  /** Without a rehearsal: how long each step is assumed to take. */
  assumedMs?: number;
  backup: StepTerms;
  restoreCheck: StepTerms;
  drain?: StepTerms;
  stop?: StepTerms;
  snapshot?: StepTerms;
  apply: StepTerms[];
  migrate: StepTerms[];
  plannedMs: Record<StageRun['stage'], number>;
  /** Expected durations by action name: 1.5 times the rehearsal's. Other actions default to their timeout. */
  expectedMs: Record<string, number>;
  soakMs: number;
  /** A backup older than this is made again before users are taken off the system. */
  maxBackupAgeMs: number;
  /** Overrides freezes that allow emergency changes. */
  passFreeze: boolean;
  /** Of a rehearsal: its verification runs tests that change data. */
  testsWrite?: true;
  /** Of a staging site that stayed behind its rollout: a retry upgrades it, instead of rehearsing again. */
  followsOnRetry?: true;
  /** The plan has artefacts, which are delivered before the window. */
  delivers?: true;
  /** Set if the data is compared in a step of its own: the time limit of reading all of it. */
  compareMs?: number;
  /** Rollbacks are held for their loss, and blockers are reported to the parent. Unset while an older history replays. */
  guarded?: true;
  /** A rollback with an accepted finding can end as `rolled-back`. Unset while an older history replays. */
  endsByVersion?: true;
  /** Downtime is reported and timed, and a retry asks the site for an unknown result. Unset while an older history replays. */
  watchesDowntime?: true;
  /** A manual step is reported to the parent. Unset in runs that an earlier release began. */
  reportsTasks?: true;
  /** A failed installation or migration is repeated only on request. Unset while an older history replays. */
  guardsRepeats?: true;
  /** The total of the times that the plan itself gives the stages in which users are offline. */
  configuredDowntimeMs?: number;
  /** Unset while an older history replays. */
  safetyCopy?: CopyPolicy;
  /** A safety copy is likely to be possible, so windows must have time for it. */
  expectsCopy?: boolean;
  /** Set if the plan holds other writers: the time limit of holding or releasing them. */
  writerHoldMs?: number;
  /** Set if the plan has checks that people make. */
  manual?: ManualTerms;
};

const minute = 60_000;
const hour = 60 * minute;

/** How long a check of a whole system may take. */
export const checkTimeoutMs = 10 * minute;

const defaultPlannedMs: Record<StageRun['stage'], number> = {
  'pre-flight': 15 * minute,
  'backup': 2 * hour,
  'drain': 10 * minute,
  'snapshot': 30 * minute,
  'apply': hour,
  'migrate': hour,
  'verify': 30 * minute,
  'restore-service': 10 * minute,
  'soak': hour,
  'rollback': hour,
};

export const defaultCopyPolicy: CopyPolicy = { waitMs: 30 * minute, onFailure: 'wait' };

/** Recognises the built-in backup and snapshot of every release. */
export const isBuiltInSave = (script: PlanStep['run'] = ''): boolean =>
  typeof script === 'string' &&
  /^kind=(backup|snapshot)\n/.test(script) &&
  script.includes('\nhome=$root/$PERENNIAL_SITE/$PERENNIAL_UPGRADE\n');

/** An `undo` that seems to restore a dump. A wrong guess only makes a late rollback wait for signatures. */
const restoring = /restore|\.dump\b|(backup|snapshot|dump)\S*\.sql/i;

const seemsToRestore = (undo: PlanStep['undo'] = ''): boolean =>
  typeof undo === 'object'
    ? restoring.test(undo.instruction.en) || /还原|恢复/.test(undo.instruction.zh)
    : restoring.test(undo);

export const termsOf = ({ id, timeoutMs, run, undo }: PlanStep): StepTerms => ({
  id,
  timeoutMs,
  hasUndo: undo !== undefined,
  ...(seemsToRestore(undo) && { undoRestores: true }),
  ...(typeof run === 'object' && { runBy: run.role }),
  ...(typeof undo === 'object' && { undoBy: undo.role }),
});

const manualTermsOf = ({
  recipe,
  checks,
  regression,
  invariants,
}: Pick<UpgradePlan, 'recipe' | 'checks' | 'regression' | 'invariants'>): Pick<SiteTerms, 'manual'> => {
  const ofStep = (kind: TaskKind, step: PlanStep | undefined, id: string): TaskTerms[] =>
    step && typeof step.run === 'object'
      ? [{ kind, id, role: step.run.role, timeoutMs: step.timeoutMs }]
      : [];
  const ofChecks = (kind: TaskKind, list: readonly (PlanCheck | PlanInvariant)[]): TaskTerms[] =>
    list.flatMap(({ id, probe }) =>
      probe.kind === 'manual'
        ? { kind, id, role: probe.role, timeoutMs: probe.timeoutMs ?? checkTimeoutMs }
        : [],
    );
  const health = [
    ...ofStep('version', recipe.version, 'site.version' satisfies typeof versionCheck),
    ...ofChecks('check', checks),
  ];
  const manual = {
    before: [
      ...health,
      ...ofStep('check', recipe.prerequisites, 'site.prerequisites' satisfies typeof prerequisitesCheck),
    ],
    after: [...health, ...ofChecks('check', regression)],
    invariants: ofChecks('baseline', invariants),
  };
  return Object.values(manual).flat().length > 0 ? { manual } : {};
};

/** Otherwise the comparison is part of the verification. */
export const comparesSeparately = ({ version, recipe }: Pick<UpgradePlan, 'version' | 'recipe'>): boolean =>
  version > 1 || recipe.stop !== undefined;

export const assumedStepMs = ({ stepMs = 5 * minute }: UpgradePlan['rehearsal']): number => stepMs;

const longer = (ms: number): number => Math.ceil(1.5 * ms);

const offlineMs = (stages: NonNullable<UpgradePlan['stages']>): number =>
  Object.entries(stages)
    .filter(([stage]) => !['pre-flight', 'backup', 'soak'].includes(stage))
    .reduce((sum, [, { plannedMs }]) => sum + plannedMs, 0);

/** `staging`: has the rehearsal's timings, from which planned durations are derived. */
export const siteTermsOf = (
  {
    version,
    artefacts = [],
    recipe,
    checks,
    regression,
    invariants,
    stages,
    soakMs = 0,
    preflight,
    approvals,
    risk,
    rehearsal,
    safetyCopy,
    writers: { steps: holdSteps = [] } = {},
  }: UpgradePlan,
  staging?: Pick<SiteUpgrade, 'took' | 'stages' | 'safetyCopies' | 'rehearsed'> &
    Partial<Pick<SiteUpgrade, 'steps'>>,
): SiteTerms => {
  const rehearsed = staging?.rehearsed ?? staging;
  const byHand = new Set(rehearsed?.steps?.flatMap(({ stage, reported }) => (reported ? stage : [])));
  const measured = (rehearsed?.stages ?? []).flatMap(({ stage, startedAt, endedAt, pausedMs }) =>
    endedAt === undefined || byHand.has(stage)
      ? []
      : [[stage, Math.max(minute, longer(endedAt - startedAt - pausedMs))]],
  );
  const configured = Object.entries(stages ?? {}).map(([stage, { plannedMs }]) => [stage, plannedMs]);
  return {
    backup: termsOf(recipe.backup),
    restoreCheck: termsOf(recipe.restoreCheck),
    ...(recipe.drain ? { drain: termsOf(recipe.drain) } : {}),
    ...(recipe.stop && { stop: termsOf(recipe.stop) }),
    ...(recipe.snapshot ? { snapshot: termsOf(recipe.snapshot) } : {}),
    apply: recipe.apply.map(termsOf),
    migrate: recipe.migrate.map(termsOf),
    plannedMs: {
      ...defaultPlannedMs,
      ...Object.fromEntries(measured),
      soak: Math.max(minute, longer(soakMs)),
      ...Object.fromEntries(configured),
    },
    expectedMs: Object.fromEntries(
      Object.entries(rehearsed?.took ?? {}).map(([name, ms]) => [name, longer(ms)]),
    ),
    soakMs,
    maxBackupAgeMs: preflight?.maxBackupAgeMs ?? 24 * hour,
    passFreeze: risk === 'emergency' && approvals?.passFreeze !== undefined,
    // Reading all data takes about as long as saving it.
    ...(comparesSeparately({ version, recipe }) && {
      compareMs: Math.max(checkTimeoutMs, (recipe.snapshot ?? recipe.backup).timeoutMs),
    }),
    ...(artefacts.length > 0 && { delivers: true }),
    ...(rehearsal.waived && { assumedMs: assumedStepMs(rehearsal) }),
    ...(holdSteps.length > 0 && { writerHoldMs: holdSteps.reduce((sum, step) => sum + step.timeoutMs, 0) }),
    ...manualTermsOf({ recipe, checks, regression, invariants }),
    guarded: true,
    endsByVersion: true,
    watchesDowntime: true,
    reportsTasks: true,
    guardsRepeats: true,
    ...(stages && { configuredDowntimeMs: offlineMs(stages) }),
    safetyCopy: { ...defaultCopyPolicy, ...safetyCopy },
    expectsCopy:
      typeof recipe.backup.run === 'object' ||
      [recipe.backup, recipe.snapshot].some((step) => isBuiltInSave(step?.run)) ||
      (safetyCopy?.rerunBackup ??
        staging?.safetyCopies?.some(({ location }) => location) ??
        recipe.backup.run.includes('backup=')),
  };
};

/** Whether people install or uninstall. What that does to users' writes is unknown. */
export const isChangedByHand = ({ apply, migrate }: SiteTerms, begun: readonly string[]): boolean =>
  [...apply, ...migrate].some(({ id, runBy, undoBy }) => begun.includes(id) && (runBy ?? undoBy));

/** A staging site that follows a rollout needs no soak, and runs no tests that change data. */
export const followingTerms = ({ testsWrite: _, ...terms }: SiteTerms): SiteTerms => ({
  ...terms,
  soakMs: 0,
});
