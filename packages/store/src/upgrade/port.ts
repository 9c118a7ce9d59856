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
  /** Its own entry in the register of changes, where nobody has opened one for it. */
  entry?: { no: string; sites: string[] };
  /** Those whose sites the plan selects; each reserves one unit of maintenance. */
  customers?: string[];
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
  limit: number;
  cursor?: string;
};

export interface UpgradeRepository extends RestoreHolds {
  /** Draws the tenant's next number, outside any transaction; gaps are allowed. First is `U-1001`. */
  nextNumber(tenant: string): Promise<string>;
  /** Plan, run, event, entry, request key and the start of the workflow in one transaction. @throws EntitlementsRefused */
  open(scope: Scope, opening: UpgradeOpeningRow): Promise<FlowOpened<UpgradeRecord>>;
  /** A plan that a run is to follow from now on; one that is there already stays as it is. */
  putPlan(
    scope: Scope,
    plan: UpgradePlanDraft,
    of: { no: string; reason: string },
  ): Promise<StoredUpgradePlan>;
  /** Scope-free, for whoever has read the run. @throws Error where the stored plan does not have its hash any more. */
  plan(tenant: string, hash: string): Promise<StoredUpgradePlan | undefined>;
  /** Scope-free. Whether a site may be worked on by this plan: it is signed, or the site is where it is rehearsed. */
  mayFollow(tenant: string, hash: string, site: string): Promise<boolean>;
  /** Scope-free, for who checks. A plan that is checked again has what was found last. */
  noteWarnings(of: Pick<UpgradeRecord, 'tenant' | 'no'>, warnings: PlanWarnings): Promise<void>;
  /** Of every plan the run has followed, in the order in which they were checked; for whoever may read the run. */
  warnings(of: Pick<UpgradeRecord, 'tenant' | 'no'>): Promise<PlanWarnings[]>;
  /** The findings of the whole upgrade that were accepted as risks, oldest first. Needs read access to the run. */
  accepted(
    of: Pick<UpgradeRecord, 'tenant' | 'no'>,
  ): Promise<Record<'finding' | 'evidence' | 'by' | 'at' | 'reason', string>[]>;
  /** Scope-free: the record carries its tenant. Idempotent. */
  flush(flush: UpgradeFlush): Promise<void>;
  /** Undefined when absent or outside the scope; a customer sees those that concern nobody else. */
  get(scope: Scope, no: string): Promise<UpgradeRecord | undefined>;
  /** Newest first. */
  list(scope: Scope, filter: UpgradeFilter): Promise<Page<UpgradeRecord>>;
  /** Forgets the read model of every open run of the tenant; plans, sites and the audit trail stay. */
  dropOpen(tenant: string): Promise<number>;
}
