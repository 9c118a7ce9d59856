/** The upgrade report: approvals and each site's outcome. Instants are epoch ms, durations ms. */

import {
  asEvidence,
  type Coded,
  english,
  evidenceIn,
  fromField,
  msg,
  toField,
} from '@perennial/messages/message';
import { type ReviewState, reviewStateOf } from '../../../platform/approval/quorum/rules.ts';
import type { ApprovalRecord, Preset, Signed } from '../../../platform/approval/rules.ts';
import { dueOf } from '../../../platform/flow/phase-clock/rules.ts';
import type { GateApproval, PhaseClock } from '../../../platform/flow/rules.ts';
import type { Verdict } from '../../migration/verdict/rules.ts';
import type { ReportedCoverage } from '../../site-survey/text.ts';
import type { PlanWarnings } from '../check/warnings.ts';
import { type Loss, losesData } from '../loss/rules.ts';
import type { ManualResult } from '../manual/reports.ts';
import type { UpgradePhase } from '../run/phases/rules.ts';
import type { UpgradeOutcome, UpgradeRecord, WaveRun } from '../run/rules.ts';
import type { SafetyCopy } from '../safety-copy/rules.ts';
import {
  asRehearsed,
  type Comparison,
  dataCheck,
  isBackOnOldVersion,
  namedSite,
  type PastRollback,
  type RollbackCause,
  type SiteUpgrade,
  writtenSince,
} from '../site/rules.ts';
import type { WriterHold } from '../writer-hold/rules.ts';
import type { Attempt } from './attempts.ts';

export type ReportedSite = Pick<
  SiteUpgrade,
  'site' | 'siteName' | 'customer' | 'wave' | 'from' | 'to' | 'attempt'
> & {
  state: SiteUpgrade['state'];
  /** Last verified version; absent if unknown. */
  version?: string;
  downtimeMs: number;
  /** Start of ongoing downtime, which `downtimeMs` excludes. */
  downSince?: number;
  /** Counts of steps and checks by their latest verdict. */
  verdicts: Record<Verdict, number>;
  /** What its backups, comparisons and rollbacks covered. Absent if it was not surveyed. */
  coverage?: ReportedCoverage;
  /** Set if people reported results. The counts are of the latest results; `results` has every report. */
  manual?: { measured: number; reported: number; isVersionReported: boolean; results: ManualResult[] };
  /** Oldest first. */
  attempts?: Attempt[];
  /** Findings accepted as risks. */
  accepted: { id: string; by: string; reason: string }[];
  rollback?: Coded<'reason'> & { cause: RollbackCause; verdict?: Verdict; comparison?: Comparison };
  /** The comparison of its data after the upgrade, with what it covered. */
  comparison?: Coded<'evidence'> & { warning?: true };
};

/** Users' writes that a rollback discarded. `approval` is absent for a rollback that an earlier release began. */
export type ReportedLoss = Loss & { site: string; approval?: string };

export type RollbackMetrics = {
  attempted: number;
  /** Rollbacks after which all measurements matched their earlier values. */
  verified: number;
  /** `verified / attempted` in percent, truncated to three decimals. Null without attempts. */
  successPct: number | null;
};

export type UpgradeReport = Pick<
  UpgradeRecord,
  'no' | 'title' | 'release' | 'risk' | 'planHash' | 'planVersion' | 'author' | 'openedAt' | 'sites'
> & {
  state: UpgradeOutcome | 'interim';
  endedAt?: number;
  noticeUntil?: number;
  /** `late`: it had not ended when it was due. */
  phases: { phase: UpgradePhase; startedAt: number; endedAt?: number; dueAt?: number; late: boolean }[];
  rehearsal?: ReportedSite;
  /** The staging site's own upgrade, after the rollout. */
  staging?: ReportedSite;
  approvals: {
    no: string;
    gate: string;
    state: string;
    planHash: string;
    preset?: Preset | undefined;
    emergencyReview?: ReviewState | undefined;
    signatures: Pick<Signed, 'by' | 'role' | 'meaning' | 'verdict' | 'at'>[];
  }[];
  /** The warnings available to signers, for each plan version. */
  warnings: PlanWarnings[];
  waves: (Pick<WaveRun, 'number' | 'name' | 'state' | 'sites'> & { dueAt?: number })[];
  reported: ReportedSite[];
  rollbacks: RollbackMetrics;
  losses: ReportedLoss[];
  /** Of every rollback, including the rehearsal's. */
  safetyCopies: (SafetyCopy & { site: string })[];
  writerHolds: (WriterHold & { site: string })[];
};

const versionOf = (record: SiteUpgrade): string | undefined => {
  const { outcome, from, to, begun } = record;
  if (outcome === 'done') return to;
  if (isBackOnOldVersion(record)) return from;
  return outcome !== 'failed' && begun.length === 0 ? from : undefined;
};

const reportSite = (record: SiteUpgrade): ReportedSite => {
  const { customer, wave, from, to, attempt, state, downtimeMs, downSince, steps, rollback } = record;
  const count = (verdict: Verdict): number => steps.filter((step) => step.verdict === verdict).length;
  const version = versionOf(record);
  const compared = steps.find(({ id, stage }) => id === dataCheck && stage === 'verify');
  return {
    ...namedSite(record),
    customer,
    wave,
    from,
    to,
    attempt,
    state,
    downtimeMs,
    ...(downSince === undefined ? {} : { downSince }),
    ...(version === undefined ? {} : { version }),
    ...(compared && {
      comparison: { ...asEvidence(evidenceIn(compared)), ...(compared.warning && { warning: true }) },
    }),
    verdicts: {
      passed: count('passed'),
      failed: count('failed'),
      inconclusive: count('inconclusive'),
      skipped: count('skipped'),
    },
    accepted: steps.flatMap(({ id, accepted }) =>
      accepted ? [{ id, by: accepted.by, reason: accepted.reason }] : [],
    ),
    ...(rollback
      ? {
          rollback: {
            cause: rollback.cause,
            ...toField('reason', fromField('reason', rollback)),
            ...(rollback.verdict === undefined ? {} : { verdict: rollback.verdict }),
            ...(rollback.comparison && { comparison: rollback.comparison }),
          },
        }
      : {}),
  };
};

type Tried = Pick<SiteUpgrade, 'rollback' | 'rollbacks' | 'outcome'>;

/** A site's finished rollbacks, successful or not, excluding rehearsals. */
export const rollbacksOf = ({ rollback, rollbacks = [], outcome }: Tried): PastRollback[] => {
  const isOver = rollback && (rollback.endedAt !== undefined || outcome !== undefined);
  return [...rollbacks, ...(isOver ? [rollback] : [])].filter(({ cause }) => cause !== 'rehearsed');
};

/** Rollback success rate: verified rollbacks out of all attempted. */
export const rollbackMetrics = (sites: readonly Tried[]): RollbackMetrics => {
  const tried = sites.flatMap(rollbacksOf);
  const verified = tried.filter(({ verdict }) => verdict === 'passed').length;
  const successPct = tried.length === 0 ? null : Math.floor((verified * 100_000) / tried.length) / 1_000;
  return { attempted: tried.length, verified, successPct };
};

/** A rollback discards nothing before its first safety copy is made or waived. */
const mayHaveRestored = ({ rollback, safetyCopies = [] }: SiteUpgrade): boolean =>
  rollback !== undefined &&
  !rollback.reopening &&
  (!rollback.copy?.isDue || safetyCopies.some(({ at }) => at >= rollback.calledAt));

const lossesOf = (record: SiteUpgrade): ReportedLoss[] => {
  const { site, rollback, rollbacks = [] } = record;
  return [...rollbacks, ...(rollback && mayHaveRestored(record) ? [rollback] : [])].flatMap(
    ({ loss, approval }) => (loss && losesData(loss) ? { ...loss, site, ...(approval && { approval }) } : []),
  );
};

/** Earlier releases restored the snapshot of a site in service without counting or saving what users had written. */
const uncountedLossOf = (record: SiteUpgrade): ReportedLoss[] => {
  const { site, rollback, steps } = record;
  const restoredAt = steps.find(({ stage }) => stage === 'snapshot')?.undoneAt;
  if (!rollback?.fromService || rollback.guard || restoredAt === undefined) return [];
  return [
    {
      site,
      since: writtenSince(record),
      countedAt: restoredAt,
      tables: [],
      unknown: [english('data.uncounted')],
      messages: [msg('data.uncounted')],
    },
  ];
};

/** Those of the plan, then those of held rollbacks. */
export const approvalsOf = (record: UpgradeRecord, sites: readonly SiteUpgrade[]): GateApproval<string>[] => [
  ...record.approvals,
  ...sites.flatMap(({ approvals = [] }) => approvals),
];

type SignedApproval = Pick<ApprovalRecord, 'no' | 'signatures' | 'policy' | 'breakGlass' | 'retrospective'>;

const reportApprovals = (
  approvals: readonly GateApproval<string>[],
  signed: readonly SignedApproval[],
): UpgradeReport['approvals'] =>
  approvals.map(({ no, gate, state, planHash }) => ({
    no,
    gate,
    state,
    planHash,
    preset: signed.find((one) => one.no === no)?.policy.preset,
    emergencyReview: reviewStateOf(signed.find((one) => one.no === no) ?? {}),
    signatures: (signed.find((one) => one.no === no)?.signatures ?? [])
      .filter((one) => one.void === undefined)
      .map(({ by, role, meaning, verdict, at }) => ({ by, role, meaning, verdict, at })),
  }));

const withDue = (clock: PhaseClock | undefined): { dueAt?: number } => {
  const due = clock && dueOf(clock);
  return due ? { dueAt: due.dueAt } : {};
};

/** Sites can be retried or rolled back after the last phase. */
const endOf = ({ phases }: UpgradeRecord, sites: readonly SiteUpgrade[]): number | undefined => {
  const closedAt = phases.at(-1)?.endedAt;
  return closedAt && sites.reduce((at, { stages }) => Math.max(at, stages.at(-1)?.endedAt ?? at), closedAt);
};

/** `sites`: all of them; `signed`: the approvals the run names; `warnings`: of its plans. */
export const upgradeReport = (
  record: UpgradeRecord,
  sites: readonly SiteUpgrade[],
  signed: readonly SignedApproval[],
  warnings: readonly PlanWarnings[],
): UpgradeReport => {
  const { no, title, release, risk, planHash, planVersion, author, openedAt, outcome, noticeUntil } = record;
  const rehearsal = sites.find(
    ({ wave, site }) => wave === 0 && (!record.terms.rehearsalGate || site === record.terms.rehearsal),
  );
  const taken = sites.filter(({ wave }) => wave > 0);
  const isOver = outcome !== undefined && taken.every((site) => site.outcome || site.state === 'planned');
  const endedAt = isOver ? endOf(record, taken) : undefined;
  return {
    no,
    title,
    release,
    risk,
    planHash,
    planVersion,
    author,
    openedAt,
    sites: record.sites,
    state: isOver ? outcome : 'interim',
    ...(endedAt === undefined ? {} : { endedAt }),
    ...(noticeUntil === undefined ? {} : { noticeUntil }),
    phases: record.phases.map((run) => ({
      phase: run.phase,
      startedAt: run.startedAt,
      ...(run.endedAt === undefined ? {} : { endedAt: run.endedAt }),
      ...withDue(run),
      late: run.lateAt !== undefined && run.plannedMs > 0,
    })),
    ...(rehearsal ? { rehearsal: reportSite(asRehearsed(rehearsal)) } : {}),
    ...(rehearsal?.rehearsed && { staging: reportSite(rehearsal) }),
    approvals: reportApprovals(approvalsOf(record, sites), signed),
    warnings: [...warnings],
    waves: record.waves.map((wave) => ({
      number: wave.number,
      name: wave.name,
      state: wave.state,
      sites: wave.sites,
      ...withDue(wave.clock),
    })),
    reported: taken.map(reportSite),
    rollbacks: rollbackMetrics(taken),
    losses: taken.flatMap((site) => [...lossesOf(site), ...uncountedLossOf(site)]),
    writerHolds: sites.flatMap(({ site, writerHolds = [] }) =>
      writerHolds.map((hold) => ({ ...hold, site })),
    ),
    safetyCopies: sites.flatMap(({ site, safetyCopies = [] }) =>
      safetyCopies.map((copy) => ({ ...copy, site })),
    ),
  };
};
