import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import type {
  MigrationEvent,
  MigrationRecord,
  RunState,
} from '@perennial/domain/delivery/migration/run/rules';
import type { PlanText, StoredText } from '../../platform/flow/port.ts';
import type { Delivery } from '../../platform/notification/port.ts';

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
