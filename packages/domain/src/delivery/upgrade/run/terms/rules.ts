/** The only plan settings that the upgrade workflow sees, besides the hash. */

import type { PolicyId } from '../../../../platform/approval/rules.ts';
import type { PhaseHours } from '../../../../platform/flow/phase-plan/rules.ts';
import type { RehearsalGate } from '../../rehearsal/rules.ts';
import type { UpgradeGate, UpgradePhase } from '../phases/rules.ts';

export type WaveTerms = {
  /** 1-based. Each part of a split wave has its own number. */
  number: number;
  name: string;
  parallel: number;
  soakMs: number;
  maxFailed: number;
};

export type UpgradeTerms = {
  plannedMs: Record<UpgradePhase, number>;
  /** Only for phases that do not count 24x7. */
  hours?: Partial<Record<UpgradePhase, PhaseHours>>;
  policies: Partial<Record<UpgradeGate, PolicyId>>;
  /** The rehearsal site. */
  rehearsal: string;
  /** Absent for a rehearsal at a staging site. */
  rehearsalGate?: RehearsalGate;
  /** Earliest start of any site. */
  startAt?: number;
};
