import type { ReleaseRef } from '@perennial/domain/release/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { PlanWarnings } from '@perennial/domain/upgrade/check/warnings';
import type { UpgradePlan } from '@perennial/domain/upgrade/plan/rules';
import type { UpgradeEvent, UpgradeRecord, UpgradeState } from '@perennial/domain/upgrade/run/rules';
import type { Page } from '../core/page.ts';
import type { Delivery } from '../delivery/port.ts';
import type { FlowOpened, PlanText, RestoreHolds, StoredText } from '../flow/port.ts';

export type UpgradePlanDraft = PlanText<UpgradePlan>;
export type StoredUpgradePlan = StoredText<UpgradePlan>;

export type UpgradeOpeningRow = {
  plan: UpgradePlanDraft;
  /** `ready`, seq 1. */
  record: UpgradeRecord;
  /** Seq 1, `opened`. */
  event: UpgradeEvent;
  request?: { key: string; bodyHash: string };
  /** The change record to create, unless an existing one is used. */
  entry?: { no: string; sites: string[] };
  /** Those whose sites the plan selects; each reserves one unit of maintenance. */
  customers?: string[];
  /** The selected sites, which decide among a customer's contracts. */
  sites?: string[];
};

export type UpgradeFlush = {
  workflowId: string;
  runId: string;
  record: UpgradeRecord;
  events: UpgradeEvent[];
  deliveries: Delivery[];
  /** Throw `MissingEvents` instead of leaving a gap in the record's events. */
  contiguous?: true;
};

export type UpgradeFilter = {
  state?: UpgradeState;
  open?: boolean;
  release?: ReleaseRef;
  /** A customer also gets those that it shares with others. The caller must reduce them to its part. */
  withShared?: true;
  limit: number;
  cursor?: string;
};

export interface UpgradeRepository extends RestoreHolds {
  /** Allocates the tenant's next number, from `U-1001`, outside any transaction. Gaps are allowed. */
  nextNumber(tenant: string): Promise<string>;
  /** Plan, run, event, entry, request key and the start of the workflow in one transaction. @throws EntitlementsRefused */
  open(scope: Scope, opening: UpgradeOpeningRow): Promise<FlowOpened<UpgradeRecord>>;
  /** Stores a run's new plan, unless it already exists. */
  putPlan(
    scope: Scope,
    plan: UpgradePlanDraft,
    of: { no: string; reason: string },
  ): Promise<StoredUpgradePlan>;
  /**
   * Scope-free: the caller must check access to the run.
   * @throws Error if the plan no longer matches its hash.
   */
  plan(tenant: string, hash: string): Promise<StoredUpgradePlan | undefined>;
  /** Scope-free. Whether a site may be worked on by this plan: it is signed, or the site is where it is rehearsed. */
  mayFollow(tenant: string, hash: string, site: string): Promise<boolean>;
  /** Scope-free, for activities. Replaces the plan's earlier warnings. */
  noteWarnings(of: Pick<UpgradeRecord, 'tenant' | 'no'>, warnings: PlanWarnings): Promise<void>;
  /** Warnings of each plan version, oldest first. The caller must check read access to the run. */
  warnings(of: Pick<UpgradeRecord, 'tenant' | 'no'>): Promise<PlanWarnings[]>;
  /** The findings of the whole upgrade that were accepted as risks, oldest first. Needs read access to the run. */
  accepted(
    of: Pick<UpgradeRecord, 'tenant' | 'no'>,
  ): Promise<Record<'finding' | 'evidence' | 'by' | 'at' | 'reason', string>[]>;
  /** Scope-free: the record carries its tenant. Idempotent. */
  flush(flush: UpgradeFlush): Promise<void>;
  /** Undefined if absent or out of scope. Customers see only upgrades that affect them alone. */
  get(scope: Scope, no: string): Promise<UpgradeRecord | undefined>;
  /** Newest first. */
  list(scope: Scope, filter: UpgradeFilter): Promise<Page<UpgradeRecord>>;
  /** Deletes the read model of the tenant's open runs, keeping plans, sites and the audit trail. */
  dropOpen(tenant: string): Promise<number>;
}
