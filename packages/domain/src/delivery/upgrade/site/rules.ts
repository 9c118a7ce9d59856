/** The record of one site's upgrade. Instants are epoch ms, durations ms. */
import type { Coded } from '@perennial/messages/plain';
import type { RollbackParty } from '../../../contracts/entitlement/rules.ts';
import type { Blocker, FlowEvent, GateApproval, PhaseClock } from '../../../platform/flow/rules.ts';
import type { Actor } from '../../../scope/rules.ts';
import type { OpenWindow, Span } from '../../freeze/rules.ts';
import type { Verdict } from '../../migration/verdict/rules.ts';
import type { Loss } from '../loss/rules.ts';
import type { EvidenceFile, Reported, TaskTerms } from '../manual/rules.ts';
import type { CopyProgress, SafetyCopy } from '../safety-copy/rules.ts';
import type { WriterHold } from '../writer-hold/rules.ts';

/**
 * In execution order. Users are offline from `drain` to `restore-service`. The snapshot follows the drain so that it
 * misses no writes. A rollback is possible from `drain` on.
 */
export const siteStages = [
  'pre-flight',
  'backup',
  'drain',
  'snapshot',
  'apply',
  'migrate',
  'verify',
  'restore-service',
  'soak',
] as const;
export type SiteStage = (typeof siteStages)[number];

/** `done` and `rolled-back` have passed their checks, or a person accepted the findings; `failed` needs manual recovery. */
export const siteOutcomes = ['done', 'rolled-back', 'skipped', 'failed'] as const;
export type SiteOutcome = (typeof siteOutcomes)[number];

/** `waiting`: for its first window; `parked`: between two stages, for its next window; `blocked`: for a person. */
export const siteStates = [
  'planned',
  'waiting',
  'running',
  'parked',
  'paused',
  'blocked',
  'rolling-back',
  ...siteOutcomes,
] as const;
export type SiteState = (typeof siteStates)[number];

export type StageRun = PhaseClock & { stage: SiteStage | 'rollback' };

/** The result of a step or check. `evidence` is cut to 300 characters; the store has the full text. */
export type StepRun = Coded<'evidence'> & {
  id: string;
  stage: StageRun['stage'];
  verdict: Verdict;
  at: number;
  tookMs: number;
  /** It passed, but its evidence should be read. */
  warning?: true;
  /** Set if a person reported the result, or supplied the data that was compared. */
  reported?: Reported;
  undoneAt?: number;
  /** Set if a person accepted the finding as a risk. */
  accepted?: { by: string; at: number; reason: string };
};

/** `upgrade`: another upgrade holds the site. `site`: it is unreachable. `worker`: the worker cannot run the step. */
export const stallCauses = ['upgrade', 'site', 'worker'] as const;

/** Why the current step is stalled and being retried. */
export type Stall = Coded<'what'> & {
  by: (typeof stallCauses)[number];
  /** The other upgrade's number, or the error message (at most 300 characters). */
  what: string;
  since: number;
};

/** By the id of a check or an invariant; what could not be measured is absent. */
export type Measured = Record<string, string>;

/** `window`: the window ran out, and the site restarts in the next one. */
export const rollbackCauses = ['gate', 'person', 'window', 'rehearsed'] as const;
export type RollbackCause = (typeof rollbackCauses)[number];

/** The id of the comparison of all tables and files, among a site's steps. */
export const dataCheck = 'site.data';

export const versionCheck = 'site.version';

export const prerequisitesCheck = 'site.prerequisites';

/** Sums up the probes of the requirements. */
export const requirementsCheck = 'site.requirements';

/** The data after a rollback, compared with the data before. `evidence` says what was covered. */
export type Comparison = Coded<'evidence'> & { verdict: Verdict };

export type SiteRollback = Coded<'reason'> & {
  cause: RollbackCause;
  /** Default: the vendor. */
  causedBy?: RollbackParty;
  calledAt: number;
  by?: Pick<Actor, 'id' | 'kind'>;
  /** Steps to undo, in start order. */
  begun: string[];
  /** Users were online and must be drained first. */
  fromService: boolean;
  /** Tests may have written, so the undo steps are verified against the data as they left it. */
  afterTests?: true;
  /** Restore the snapshot: undoing the steps left differences, and no user has written since it was taken. */
  restores?: boolean;
  /** Without waiting for a window. */
  now: boolean;
  /** Users may have written. Once they are offline their writes are counted. `backup`: their loss is signed. */
  guard?: 'count' | 'backup';
  /** The approval that accepts the loss. */
  approval?: string;
  loss?: Loss;
  /** Nothing was undone, and users are being let back in. Then the rollback is held, or withdrawn. */
  reopening?: 'hold' | 'withdraw';
  /** Absent if there is nothing to undo, or if an earlier release has done that. */
  copy?: CopyProgress;
  comparison?: Comparison;
  endedAt?: number;
  /** Whether everything measured before is as it was: only `passed` counts as a successful rollback. */
  verdict?: Verdict;
};

export type PastRollback = Pick<
  SiteRollback,
  'cause' | keyof Coded<'reason'> | 'calledAt' | 'endedAt' | 'verdict' | 'loss' | 'approval'
>;

/** A rollback that may discard users' writes. It waits while they are counted, and then for signatures. */
export type HeldRollback = Pick<
  SiteRollback,
  'cause' | 'causedBy' | keyof Coded<'reason'> | 'calledAt' | 'by' | 'now' | 'loss' | 'approval'
> & {
  /** The outcome that the site returns to if the rollback is withdrawn. */
  after?: SiteOutcome;
};

/** A step or check that waits for a person's report. */
export type ManualTask = TaskTerms & {
  /** A report names it, so that a second or late one cannot answer another task. */
  number: number;
  /** The action's name. */
  action: string;
  stage: StageRun['stage'];
  since: number;
  /** How many reminders and escalations were sent. */
  reminded?: number;
  /** The last moment at which a rollback fits the window. */
  turnBackAt?: number;
  /** The rollback that starts once the person has reported. */
  rollback?: Pick<SiteRollback, 'cause' | 'causedBy' | keyof Coded<'reason'> | 'by'> & { now?: boolean };
};

/** What a workflow needs, besides the rest of the record, to continue where a lost one stopped. */
export type SiteCheckpoint = {
  /** Names of the completed actions of the current upgrade or rollback. */
  done: string[];
  /** Windows added by `extend-window`. */
  extra: Span[];
  /** Where the upgrade continues if the running rollback is withdrawn. */
  beforeRollback?: { done: string[]; outcome?: SiteOutcome };
  /** The site was retried after it had failed, and no pre-flight has found it in order since. */
  isUnrepaired?: true;
  /** The workflow was lost or the writer hold released during this downtime, so others may have written. */
  wasUnattended?: true;
  /** A step whose result is unknown. It keeps its order key, so that the site's journal does not run it twice. */
  interrupted?: { name: string; stage: StageRun['stage']; attempt: number };
};

/** `siteName`: its name in the register when it was planned. Earlier releases did not record it. */
export type NamedSite = { site: string; siteName?: string };

export const siteLabel = ({ site, siteName }: NamedSite): string => siteName ?? site;

export const namedSite = ({ site, siteName }: NamedSite): NamedSite => ({
  site,
  ...(siteName && { siteName }),
});

export type SiteUpgrade = NamedSite & {
  tenant: string;
  customer: string;
  /** `U-1001` */
  upgrade: string;
  planHash: string;
  /** From 1; 0 is the rehearsal. */
  wave: number;
  /** Incremented by each retry and rollback, so that a late step of an earlier attempt has no effect. */
  attempt: number;
  from: string;
  to: string;
  state: SiteState;
  stage: SiteStage;
  stages: StageRun[];
  steps: StepRun[];
  /** Steps that may have taken effect, in start order. */
  begun: string[];
  /** Pre-upgrade values: checks with users online (`baseline`), and invariants after the drain (`before`). */
  baseline?: Measured;
  before?: Measured;
  /** Durations by action name. The rehearsal's are used to schedule the other sites. */
  took: Record<string, number>;
  window?: OpenWindow;
  /** The start that its customer was told when it was postponed. Removed once work begins. */
  postponedTo?: number;
  /** Later waves may have overtaken it. A retry clears it. */
  wasPostponed?: true;
  /** Set once a staging site follows the rollout: its rehearsal, which the other fields no longer describe. */
  rehearsed?: Rehearsed;
  /** `accept` clears waivable blockers. */
  blockers: Blocker[];
  task?: ManualTask;
  /** Reported tasks whose result can still be replaced. */
  correctable?: ManualTask[];
  /** The uploaded results that manual invariants are compared with, by id. */
  uploads?: Record<string, EvidenceFile>;
  /** Cleared when the step resumes or ends. */
  heldUp?: Stall;
  /** When the step began that lets users work on the new version. */
  reopenedAt?: number;
  /** The upgrade added tables or columns, so undoing it discards what users write to them. */
  undoMayLose?: boolean;
  heldRollback?: HeldRollback;
  /** Of its held rollbacks. */
  approvals?: GateApproval<string>[];
  rollback?: SiteRollback;
  /** Rollbacks of earlier attempts. */
  rollbacks?: PastRollback[];
  /** Of all its rollbacks, oldest first. */
  safetyCopies?: SafetyCopy[];
  /** The periods in which other writers were held, oldest first. */
  writerHolds?: WriterHold[];
  /** Start of the current downtime. */
  downSince?: number;
  /** Total of completed downtimes. */
  downtimeMs: number;
  /** Stored before each step. Absent once the site has ended, and in runs that an earlier release began. */
  checkpoint?: SiteCheckpoint;
  outcome?: SiteOutcome;
  nextDeadline?: number;
  openedAt: number;
  updatedAt: number;
  seq: number;
  rev: number;
  workflow: { id: string; runId?: string };
};

export type Rehearsed = Pick<
  SiteUpgrade,
  'attempt' | 'state' | 'outcome' | 'stages' | 'steps' | 'begun' | 'took' | 'rollback' | 'downtimeMs'
>;

/** The record of wave 0 as its rehearsal left it. */
export const asRehearsed = (record: SiteUpgrade): SiteUpgrade =>
  record.rehearsed ? { ...record, ...record.rehearsed, blockers: [], downSince: undefined } : record;

export const isRehearsal = ({ wave, rehearsed }: SiteUpgrade): boolean => wave === 0 && !rehearsed;

/** The full output of one action. The site's record has only excerpts. */
export type SiteEvidence = {
  attempt: number;
  /** `run install`, `undo install`, `verify 1.3.0` */
  what: string;
  at: number;
  /** Of a person's report: its task, and the command that brought it. */
  task?: Pick<ManualTask, 'kind' | 'stage'> & { commandId: string };
  results: (Coded<'evidence'> & { id: string; verdict: Verdict; reported?: Reported })[];
};

export const siteEventKinds = [
  'planned',
  'begun',
  'stage-entered',
  'stage-warning',
  'stage-late',
  'stage-escalated',
  'window-missed',
  'window-extended',
  'postponed',
  'parked',
  'paused',
  'resumed',
  'blocked',
  'retried',
  'accepted',
  'rollback-held',
  'rollback-withdrawn',
  'approval-requested',
  'approval-decided',
  'rollback-called',
  'copy-saved',
  'copy-skipped',
  'copy-late',
  'copy-escalated',
  'writers-held',
  'writers-release-requested',
  'writers-released',
  'task-opened',
  'task-reminded',
  'task-escalated',
  'task-recalled',
  'task-cancelled',
  'task-reported',
  'turn-back-escalated',
  'downtime-overdue',
  'unreachable-offline',
  'in-service',
  ...siteOutcomes,
] as const;
export type SiteEventKind = (typeof siteEventKinds)[number];

/** `evidence`: a person's report. It is stored beside the event, so that the audit trail holds only its hash. */
export type SiteEvent = FlowEvent<SiteEventKind> & { evidence?: SiteEvidence };

const oncePerAttempt: readonly string[] = [
  'begun',
  'stage-entered',
  'in-service',
  'retried',
  'rollback-called',
] satisfies SiteEventKind[];

/**
 * Deduplication key of an event that occurs once per attempt. Such an event may be stored before Temporal commits the
 * workflow task, and re-emitted with another seq after a worker crash. Undefined for events identified by seq.
 */
export const onceOf = ({ kind, data }: Pick<FlowEvent<string>, 'kind' | 'data'>): string | undefined =>
  oncePerAttempt.includes(kind) && typeof data.attempt === 'number'
    ? [kind, data.attempt, data.stage].join(' ').trimEnd()
    : undefined;

/** Whether this upgrade locks the site: work is running or has left unresolved changes. */
export const holdsSite = ({
  outcome,
  state,
  begun,
}: Pick<SiteUpgrade, 'outcome' | 'state' | 'begun'>): boolean =>
  outcome === undefined && (begun.length > 0 || state === 'running' || state === 'rolling-back');

export const isSiteOver = ({ outcome }: Pick<SiteUpgrade, 'outcome'>): boolean => outcome !== undefined;

/** Also true while the rollback waits for a window or a person. Accepts the stored and the HTTP form. */
export const isRollingBack = ({ rollback }: { rollback?: { endedAt?: number | string } }): boolean =>
  rollback !== undefined && rollback.endedAt === undefined;

/** When users' writes began. */
export const writtenSince = ({ reopenedAt, stages, openedAt }: SiteUpgrade): number =>
  reopenedAt ??
  stages.findLast(({ stage }) => stage === 'restore-service' || stage === 'drain')?.startedAt ??
  openedAt;

/** Whether the latest rollback measured the old version, and nothing has been installed since. */
export const isBackOnOldVersion = ({ rollback, steps, begun }: SiteUpgrade): boolean => {
  if (!rollback || (rollback.endedAt !== undefined && begun.length > 0)) return false;
  const check = steps.find(({ id, stage }) => id === versionCheck && stage === 'rollback');
  return check?.verdict === 'passed' && check.at >= rollback.calledAt;
};

/** The stages in which users are off the system. */
export const offlineStages: readonly StageRun['stage'][] = [
  'drain',
  'snapshot',
  'apply',
  'migrate',
  'verify',
  'restore-service',
  'rollback',
];

/** The open or correctable task of that number. */
export const taskNumbered = (
  { task, correctable = [] }: SiteUpgrade,
  number: number,
): ManualTask | undefined => [task, ...correctable].find((one) => one?.number === number);

/** The `what` of a report's evidence. Each report has its own, so a correction replaces nothing. */
export const reportName = ({ action, number }: ManualTask): string => `${action} #${number}`;

export const hasReports = ({ steps }: Pick<SiteUpgrade, 'steps'>): boolean =>
  steps.some(({ reported }) => reported);

/** What lists show of an open task. */
export type TaskHead = Pick<ManualTask, 'number' | 'id' | 'kind' | 'role' | 'since'>;
