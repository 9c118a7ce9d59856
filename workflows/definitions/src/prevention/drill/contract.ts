import type { ApprovalRecord } from '@perennial/domain/platform/approval/rules';
import type { Job } from '@perennial/domain/platform/background/rules';
import type { Display } from '@perennial/domain/platform/flow/display/rules';
import type { DrillState, Outcome, PlannedStep, Targets } from '@perennial/features/prevention/drill/rules';

export type DrillProgress = {
  site: string;
  customer: string;
  targets: Targets;
  display: Display;
  /** Set while the drill waits for it. */
  approval?: ApprovalRecord | undefined;
  /** Empty unless the drill is approved and has not ended. */
  steps: PlannedStep[];
};

export type DrillEnd = { state: DrillState; rpoMs?: number | undefined; rtoMs?: number | undefined };

export type DrillActivities = {
  /** Undefined if the store has no such drill. */
  loadDrill(job: Job): Promise<DrillProgress | undefined>;
  runDrillStep(job: Job, step: string): Promise<Outcome>;
  endDrill(job: Job): Promise<DrillEnd>;
};
