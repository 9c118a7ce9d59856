/** Activities of the upgrade workflow. All are idempotent. */

import type { Verdict } from '@perennial/domain/delivery/migration/verdict/rules';
import type { UpgradeGate } from '@perennial/domain/delivery/upgrade/run/phases/rules';
import type { UpgradeEvent, UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { WaveTerms } from '@perennial/domain/delivery/upgrade/run/terms/rules';
import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Part } from '@perennial/domain/platform/flow/parts/rules';
import type { Person } from '@perennial/domain/platform/signature/rules';
import type { Coded } from '@perennial/messages/plain';

export type UpgradeRef = { tenant: string; no: string; planHash: string };

/** The same finding keeps its id when it is found again. `evidence` has at most 300 characters. */
export type UpgradeFinding = Coded<'evidence'> & {
  id: string;
  verdict: Exclude<Verdict, 'passed'>;
  /** A person may accept it as a risk. */
  waivable: boolean;
};

/** At most 50 findings. The step passes if there are none. */
export type UpgradeAnswer = { findings: UpgradeFinding[] };

export type UpgradeStepActivities = {
  /**
   * Revalidates the plan and stores unstarted sites, including the rehearsal site, as planned. Waves up to `after`
   * have begun and are unchanged.
   */
  planSites(
    of: UpgradeRef & { after: number },
  ): Promise<UpgradeAnswer & { waves: (WaveTerms & { sites: number })[] }>;
  /** Checks that upgrade and rollback were rehearsed, and that every site has a long enough window. */
  judgeRehearsal(of: UpgradeRef): Promise<UpgradeAnswer & { rehearsedMs?: number }>;
  /** Ends the processes of a rehearsal's scratch copy, and deletes it. */
  removeScratch(of: UpgradeRef): Promise<UpgradeAnswer>;
  /**
   * Notifies affected customers. `until`: the earliest start. `rolloutMs`: the estimated rollout duration, unless the
   * plan sets one.
   */
  giveNotice(of: UpgradeRef): Promise<UpgradeAnswer & { until: number; rolloutMs?: number }>;
  /** Decides whether the staging site gets the release too. */
  checkStaging(of: UpgradeRef): Promise<UpgradeAnswer & { follows: boolean }>;
  /** Reports sites that need manual recovery. */
  reviewUpgrade(of: UpgradeRef): Promise<UpgradeAnswer>;
};

export type UpgradeGateToApprove = UpgradeRef & {
  gate: UpgradeGate;
  attempt: number;
  approval: string;
  policy: string;
  planVersion: number;
  /** Empty for a multi-customer upgrade. */
  customer: string;
  title: string;
  author: Person;
  openedAt: number;
};

export type UpgradeRecordActivities = {
  /** Returns the wave's sites (at most 50), their names for its summary, and its estimated end. */
  openWave(
    of: UpgradeRef & { wave: number; parallel: number; rehearsedMs?: number; at: number },
  ): Promise<{ sites: string[]; names?: string; endsAt?: number }>;
  /** With seq 0, state pending and a record `{type: 'upgrade-plan', id: no, version, hash: planHash}`. */
  draftUpgradeApproval(of: UpgradeGateToApprove): Promise<ApprovalRecord>;
  /** Writes the record, events and notifications in one idempotent transaction. For `parts`, see `inParts`. */
  projectUpgrade(
    projection: { record: UpgradeRecord; events: UpgradeEvent[] },
    ...parts: Part[]
  ): Promise<void>;
};

export type UpgradeActivities = UpgradeStepActivities & UpgradeRecordActivities;
