import type { SiteSchedule } from '@perennial/domain/delivery/freeze/rules';
import type { Loss } from '@perennial/domain/delivery/upgrade/loss/rules';
import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import type { RingedSite } from '@perennial/domain/delivery/upgrade/waves/rules';
import type { KnownHours } from '@perennial/domain/platform/flow/phase-plan/of-plan';
import type { Script } from '../../site-upgrade/testing/play.ts';
import type { StepAnswer, StepName, WorkflowState } from '../state.ts';

export type FleetSite = RingedSite & { schedule?: SiteSchedule };
export type Did = { site: string; name: string; from: number; to: number; back: boolean };

export type Options = {
  plan: UpgradePlan;
  sites: FleetSite[];
  at: number;
  /** By site. */
  script?: (site: string) => Script;
  /** Overrides a step's result. By default it passes. */
  step?: (step: StepName) => Partial<StepAnswer> | Error | undefined;
  loss?: (site: string) => Loss;
  noticeMs?: number;
  /** Everybody signs at once. */
  signs?: boolean;
  /** Business hours of phases that wait for people. */
  hours?: KnownHours;
};

/** What the parts of a simulated fleet share. */
export type World = { now: number; run: WorkflowState; plan: UpgradePlan; plans: Map<string, UpgradePlan> };
