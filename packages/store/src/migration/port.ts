import type { Plan } from '@perennial/domain/migration/plan/rules';
import type { MigrationEvent, MigrationRecord, RunState } from '@perennial/domain/migration/run/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Page } from '../core/page.ts';
import type { Delivery } from '../delivery/port.ts';
import type { FlowOpened, PlanText, RestoreHolds, StoredText } from '../flow/port.ts';

export type StoredPlan = StoredText<Plan>;
export type PlanDraft = PlanText<Plan>;

export type MigrationOpening = {
  plan: PlanDraft;
  /** `ready`, seq 1. */
  record: MigrationRecord;
  /** Seq 1, `opened`. */
  event: MigrationEvent;
  request?: { key: string; bodyHash: string };
};

export type MigrationFlush = {
  workflowId: string;
  runId: string;
  record: MigrationRecord;
  /** Events not yet confirmed as written, ascending by seq. */
  events: MigrationEvent[];
  /** Notifications for these events. Existing ones are left unchanged. */
  deliveries: Delivery[];
  /** Throw `MissingEvents` instead of leaving a gap in the record's events. */
  contiguous?: true;
};

export type MigrationFilter = {
  state?: RunState;
  site?: string;
  customer?: string;
  /** Those that still run, or those that have ended. */
  open?: boolean;
  limit: number;
  cursor?: string;
};

export interface MigrationRepository extends RestoreHolds {
  /** Allocates the tenant's next number, from `M-1001`. Not transactional, so gaps are possible. */
  nextNumber(tenant: string): Promise<string>;
  /** Plan, run, event, request key and the start of the workflow in one transaction. */
  open(scope: Scope, opening: MigrationOpening): Promise<FlowOpened<MigrationRecord>>;
  /** Stores a run's new plan, unless it is stored already. */
  putPlan(scope: Scope, plan: PlanDraft, of: { no: string; reason: string }): Promise<StoredPlan>;
  /** Unscoped: the caller must have read the run. @throws Error if the plan no longer matches its hash. */
  plan(tenant: string, hash: string): Promise<StoredPlan | undefined>;
  /** Scope-free: the record carries its tenant. Idempotent; an older one adds only events that are missing. */
  flush(flush: MigrationFlush): Promise<void>;
  /** Undefined when absent or outside the scope. */
  get(scope: Scope, no: string): Promise<MigrationRecord | undefined>;
  /** The run that a reload of this one has opened. Unscoped: the caller must have read the run. */
  successorOf(record: MigrationRecord): Promise<MigrationRecord | undefined>;
  /** Newest first. */
  list(scope: Scope, filter: MigrationFilter): Promise<Page<MigrationRecord>>;
  /** Forgets the read model of every open run of the tenant; plans and the audit trail stay. */
  dropOpen(tenant: string): Promise<number>;
}
