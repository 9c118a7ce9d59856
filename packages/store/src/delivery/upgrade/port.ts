import type { ReleaseRef } from '@perennial/domain/delivery/release/rules';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { UpgradeEvent, UpgradeRecord, UpgradeState } from '@perennial/domain/delivery/upgrade/run/rules';
import type { PlanText, StoredText } from '../../platform/flow/port.ts';
import type { Delivery } from '../../platform/notification/port.ts';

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
