/** The site upgrade workflow's interface. Services import only its types and names. */

import type { RollbackParty } from '@perennial/domain/contracts/entitlement/rules';
import type { SiteCommand } from '@perennial/domain/delivery/upgrade/site/commands/rules';
import type {
  ManualTask,
  NamedSite,
  SiteOutcome,
  StageRun,
  Stall,
} from '@perennial/domain/delivery/upgrade/site/rules';
import type { Actor } from '@perennial/domain/scope/rules';

/** The workflow type. Its id is `site-upgrade/{tenant}/{upgrade}/{site}`. */
export const siteUpgradeWorkflow = 'site-upgrade';

/** Each command is an update of the same name, with the Idempotency-Key as its id. It returns once stored. */
export type { SiteCommand };

type By = { by: Pick<Actor, 'id' | 'kind'>; reason: string };
/** Signal from the parent. */
export const orderSignal = 'order';
export type SiteOrder =
  /** Starts the upgrade. Without it, a started workflow only handles commands. */
  | { name: 'begin' }
  /** Like `begin`, but also restarts an ended site. */
  | { name: 'again' }
  /** Upgrades the staging site after its rehearsal, and leaves it on the new version. */
  | { name: 'follow' }
  | { name: 'go' }
  /** Repeat the status report, for a parent that was restarted. */
  | { name: 'report' }
  /** A person has retried the upgrade. An interrupted site continues if it is unchanged or only soaking. */
  | { name: 'go-on' }
  /** Takes effect only once users are back online. */
  | ({ name: 'pause' } & By)
  | { name: 'resume' }
  /** Not begun yet: skipped; users are off the system: rolled back; otherwise it goes on. */
  | ({ name: 'abort' } & By)
  | ({ name: 'rollback'; now: boolean; causedBy?: RollbackParty; order?: number } & By);

/** Signal from an activity: its step is stalled or, without `heldUp`, has resumed. */
export const heldUpSignal = 'held-up';
/** `key`: from the activity's input. */
export type StallReport = { key: string; heldUp?: Omit<Stall, 'since'> };

/** `asking`: its window is open and it needs a slot. `troubled`: a failed check or a person requested a rollback. */
export type SiteStatus = 'waiting' | 'asking' | 'working' | 'troubled' | SiteOutcome;

/** Signal to the parent on each status change. The last is delivered before the workflow ends. */
export const siteSignal = 'site';
export type SiteStatusReport = NamedSite & {
  attempt: number;
  status: SiteStatus;
  reason?: string;
  blocked?: BlockedSite;
  offline?: OfflineSite;
  task?: SiteTask;
  postponedTo?: number;
  /** Its last rollback was withdrawn. */
  kept?: true;
};

/** Signal to the upgrade from a site whose wave has not begun. Without `startsAt`, it is no longer postponed. */
export const slotSignal = 'slot';
export type SlotReport = NamedSite & { wave: number; startsAt?: number };

/** A manual step for which a site waits. */
export type SiteTask = NamedSite & Pick<ManualTask, 'role' | 'action'> & { dueAt: number };

/** A production site whose users are offline. `dueAt`: the end of the announced downtime. */
export type OfflineSite = NamedSite & { since: number; dueAt?: number };

/** A site that waits for a person. */
export type BlockedSite = NamedSite & {
  cause: string;
  /** Since when its users are offline. */
  downSince?: number;
  /** `engineer-or-lead`: a lead or QA may also accept the finding. */
  needs: 'engineer' | 'engineer-or-lead' | 'signatures';
  /** The cause in brief, which can be shown in any language. Sites of an earlier release give neither. */
  kind?: 'step' | 'unreachable' | 'overdue';
  stage?: StageRun['stage'];
  /** When it is rolled back if nobody has acted. */
  rollsBackAt?: number;
};

/** The type of an activity failure whose first detail is the step's answer. */
export const notPassed = 'notPassed';

/** Signal: write the read model again. */
export const reflushSignal = 'reflush';
/** Query for engineers and tests. */
export const recordQuery = 'record';
export type SiteUpgradeResult = { site: string; outcome?: SiteOutcome };
