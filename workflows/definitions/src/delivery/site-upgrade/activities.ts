/**
 * Activities of a site upgrade. All are idempotent: steps by their order key, checks by being read-only.
 * Implementations store the full output as evidence.
 */

import type { OpenWindow, Span } from '@perennial/domain/delivery/freeze/rules';
import type { Verdict } from '@perennial/domain/delivery/migration/verdict/rules';
import type { Loss } from '@perennial/domain/delivery/upgrade/loss/rules';
import type { Reported } from '@perennial/domain/delivery/upgrade/manual/rules';
import type { SafetyCopy } from '@perennial/domain/delivery/upgrade/safety-copy/rules';
import type { Renewal } from '@perennial/domain/delivery/upgrade/site/renewal/rules';
import type {
  Comparison,
  Measured,
  SiteEvent,
  SiteUpgrade,
} from '@perennial/domain/delivery/upgrade/site/rules';
import type { SiteTerms } from '@perennial/domain/delivery/upgrade/site/terms/rules';
import type { HoldPhase, WriterReport } from '@perennial/domain/delivery/upgrade/writer-hold/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Positioned } from '@perennial/domain/platform/flow/interruption/rules';
import type { Part } from '@perennial/domain/platform/flow/parts/rules';
import type { Coded } from '@perennial/messages/plain';
import type { Outcome } from '../../platform/approval/contract.ts';

export type SiteRef = {
  tenant: string;
  /** `U-1001` */
  upgrade: string;
  site: string;
  /** Only steps of this plan may run. */
  planHash: string;
  attempt: number;
};

export type Bounded = SiteRef &
  Positioned & {
    /** Identifies the call to the workflow. Timestamps cannot, because they may differ slightly on replay. */
    key: string;
    /** When the workflow decided on it, epoch ms. */
    givenAt: number;
    /** Hard limit: the window may close right afterwards. */
    timeoutMs: number;
    /** A result that did not pass fails the activity as `notPassed`, so that Temporal UI shows it in red. */
    failsVisibly?: true;
  };

/**
 * What the data has gone through since it was read. `undo-live`: the steps were undone after users had worked on the new
 * version. Absent in activities that an earlier release scheduled.
 */
export type DataChange = { change?: 'upgrade' | 'restore' | 'undo' | 'undo-live' };

/** `restores`: the rollback restores the snapshot. `saved`: the backup step has run in this rollback. */
export type LossQuery = {
  since: number;
  restores: boolean;
  saved: boolean;
  /** Users are still online: find out whether the safety copy can be made. */
  checksCopy?: boolean;
};

export type LossToApprove = Omit<SiteRef, 'attempt'> &
  Pick<SiteUpgrade, 'customer' | 'from' | 'to'> & {
    approval: { no: string; gate: string; attempt: number; at: number };
    reason: string;
    loss: Loss;
  };

/** One step, or one check by its id. `evidence` has at most 300 characters, and no personal data. */
export type SiteResult = Coded<'evidence'> & {
  id: string;
  verdict: Verdict;
  tookMs: number;
  /** The finding cannot be waived. */
  isBinding?: true;
  /** It passed, but its evidence should be read. */
  warning?: true;
  reported?: Reported;
};

/** Empty `results` count as inconclusive, unless people make the checks. */
export type SiteAnswer = Partial<WriterReport> & {
  results: SiteResult[];
  comparison?: Comparison;
  undoMayLose?: boolean;
  loss?: Loss;
  copy?: Omit<SafetyCopy, 'at'>;
};
export type Measurement = SiteAnswer & { measured: Measured };

export type SiteStepActivities = {
  /** Copies the plan's artefacts to the site, continuing where an earlier attempt stopped, and checks their hashes. */
  deliverArtefacts(of: Bounded): Promise<SiteAnswer>;
  /**
   * Checks that the site runs `from`, is healthy, has enough space and has no open P1 or P2. `measured` becomes the
   * baseline of later checks.
   */
  preflight(of: Bounded & { from: string }): Promise<Measurement>;
  /**
   * Runs or undoes a step under the key `{upgrade}/{site}/{attempt}/{step}/{run|undo}`. Returns one result,
   * `inconclusive` if the effect is unknown. `savesLoss`: it backs up a signed loss, in a rollback that an earlier release began.
   */
  runStep(
    of: Bounded & { step: string; direction: 'run' | 'undo'; savesLoss?: boolean },
  ): Promise<SiteAnswer>;
  /** Every invariant of the plan; one that cannot be measured is a result that did not pass. */
  measureInvariants(of: Bounded & DataChange): Promise<Measurement>;
  /** The invariants, tables and files, for a plan that compares them before the application starts. */
  compareData(of: Bounded & DataChange & { before: Measured }): Promise<SiteAnswer>;
  /**
   * Saves the data that a rollback is about to replace. Passes with a warning if no signed step can do that safely.
   * With `holdsSignedLoss` that is a failure, and the copy is also tested.
   */
  saveCopy(of: Bounded & { holdsSignedLoss: boolean }): Promise<SiteAnswer>;
  /** Holds other accounts and jobs. With `mayFail`, a failure is only a warning. */
  holdWriters(of: Bounded & { phase: HoldPhase; mayFail: boolean }): Promise<SiteAnswer>;
  releaseWriters(of: Bounded): Promise<SiteAnswer>;
  /** What a rollback would discard now. */
  countLoss(of: Bounded & LossQuery): Promise<SiteAnswer & { loss: Loss }>;
  /**
   * Verifies the version, health, regression checks, performance against `baseline` and invariants against `before`.
   * After a rollback it is called with the original version.
   */
  verifySite(
    of: Bounded & DataChange & { version: string; baseline: Measured; before: Measured },
  ): Promise<SiteAnswer>;
  /** Runs the health checks once, with users online. */
  watchSite(of: Bounded & { version: string; baseline: Measured }): Promise<SiteAnswer>;
};

/** `needMs`: minimum remaining window length. `extra`: windows added for this upgrade. */
export type WindowRequest = Omit<SiteRef, 'planHash' | 'attempt'> & {
  at: number;
  needMs: number;
  extra: Span[];
  passFreeze: boolean;
  /** A staging site without windows is always available. */
  rehearsal: boolean;
};

/** The first long enough window, starting at `at` if already open. Absent if there is none within a year. */
export type WindowResult = { window?: OpenWindow };

/** `approvals`: the stored states of its approvals, whose outcomes a lost workflow may have missed. */
export type OpenedSite = { record: SiteUpgrade; terms: SiteTerms; renewal?: Renewal; approvals?: Outcome[] };

export type SiteRecordActivities = {
  /**
   * Loads the site's terms and stored record, which is authoritative while no workflow runs. `renewal`: the newer
   * plan that a retry would use, or why a retry is refused.
   */
  openSite(of: Omit<SiteRef, 'planHash' | 'attempt'>): Promise<OpenedSite & { parts?: number }>;
  /** Fetches one part (0-based) of an `openSite` result that exceeded the payload limit. */
  openSitePart(of: Omit<SiteRef, 'planHash' | 'attempt'> & { part: number }): Promise<Part>;
  draftLossApproval(of: LossToApprove): Promise<ApprovalRecord>;
  /** A local activity, because workflow code has no calendars or time zone data. */
  nextWindow(of: WindowRequest): Promise<WindowResult>;
  /** Writes the record, events and notifications in one idempotent transaction. For `parts`, see `inParts`. */
  projectSite(projection: { record: SiteUpgrade; events: SiteEvent[] }, ...parts: Part[]): Promise<void>;
};

export type SiteActivities = SiteStepActivities & SiteRecordActivities;
