/**
 * An upgrade plan, written in YAML or JSON. Signatures bind the hash of its canonical JSON, and only its contents may
 * run at a site. Durations are ms.
 */

import type { PolicyId } from '../../../platform/approval/rules.ts';
import type { PhasePlan } from '../../../platform/flow/phase-plan/rules.ts';
import type { RequirementSpec } from '../../../quality/requirement/rules.ts';
import type { RiskClass } from '../../change/rules.ts';
import type { Artefact, ReleaseRef } from '../../release/rules.ts';
import type { Exclusions, MayChange, SiteData } from '../../site-data/rules.ts';
import type { Instruction, ManualCheck, ManualInvariant } from '../manual/rules.ts';
import type { Rehearsal } from '../rehearsal/rules.ts';
import type { UpgradePhase } from '../run/phases/rules.ts';
import type { CopyPolicy } from '../safety-copy/rules.ts';
import type { SiteStage } from '../site/rules.ts';
import type { WriterSettings } from '../writer-hold/rules.ts';
import type { HealthCheck, Invariant } from './probe/rules.ts';

export type { HealthCheck, Invariant, Probe } from './probe/rules.ts';

/**
 * One thing done at a site. `run`, `check` and `undo` are scripts of the site's shell; they see `PERENNIAL_SITE`,
 * `PERENNIAL_FROM`, `PERENNIAL_TO`, `PERENNIAL_SHA256SUMS` (the release's artefacts, as `sha256sum -c` reads them) and whatever
 * the site's target adds.
 */
export type Step = {
  /** Unique within the plan. Appears in evidence and reports. */
  id: string;
  title?: { zh: string; en: string };
  run: string;
  /**
   * Runs if a started step's outcome is unknown. Exit 0: the step took effect; 1: it failed; anything else: a person
   * must investigate.
   */
  check?: string;
  /** Reverts the step. Must be safe even if the step had no effect. */
  undo?: string;
  timeoutMs: number;
};

/** A person does the `run` or `undo` that is an instruction. */
export type PlanStep = Omit<Step, 'run' | 'undo'> & {
  run: string | Instruction;
  undo?: string | Instruction;
};

export type Recipe<S extends PlanStep = Step> = {
  /** Prints the installed version, in place of the target's `facts`. It changes nothing, and runs like a command probe. */
  version?: S;
  /** Fails if the site lacks something that the steps need. It runs in the same way, in the pre-flight. */
  prerequisites?: S;
  /** Makes a backup and prints where it is. */
  backup: S;
  /** Proves that this backup can be restored, without touching the system in use. */
  restoreCheck: S;
  /** What a rollback goes back to; its `undo` restores it. Needed where a step of `apply` or `migrate` has no `undo`. */
  snapshot?: S;
  /** Takes users off the system; its `undo` lets them in again. */
  drain?: S;
  /** Stops the application; its `undo` starts it. The data is compared while it is stopped. Both must be repeatable. */
  stop?: S;
  /** Make the copy for a scratch rehearsal. The `undo` of the first removes it. */
  scratch?: Step[];
  apply: S[];
  migrate: S[];
};

export type PlanCheck = HealthCheck | ManualCheck;
export type PlanInvariant = Invariant | ManualInvariant;

/** Which sites take part; the list is resolved when the plan is checked, and is part of what is approved. */
export type SiteSelection = { sites?: string[]; customers?: string[]; rings?: string[]; except?: string[] };

/** Each wave selects from the remaining sites. `percent` refers to all the plan's sites and rounds up. */
export type WaveTake =
  { ring: string } | { sites: string[] } | { count: number } | { percent: number } | { rest: true };

export type WavePlan = {
  name: string;
  take: WaveTake;
  /** Concurrent sites. Default 5. */
  parallel?: number;
  /** Wait between this wave's last site and the next wave. */
  soakMs?: number;
  /** Sites that may fail or be rolled back before the wave stops; 0 unless given. */
  maxFailed?: number;
};

export type UpgradePlan = {
  /** 1 only in stored plans. They run in plain `sh`, and an undeclared change to the data does not fail their sites. */
  version: 1 | 2;
  name: string;
  release: ReleaseRef;
  risk: RiskClass;
  reason: string;
  impact: string;
  select: SiteSelection;
  /** Where the steps, migration and rollback are first tested and timed. */
  rehearsal: Rehearsal;
  waves: WavePlan[];
  recipe: Recipe<PlanStep>;
  checks: PlanCheck[];
  /** Functional checks, run after the upgrade and before users return. */
  regression: PlanCheck[];
  invariants: PlanInvariant[];
  data?: SiteData;
  /** A site can add its own. */
  exclude?: Exclusions;
  /** Delivered to `$PERENNIAL_ARTEFACTS` before the window. Intake fills it in with the release's uploaded files. */
  artefacts?: Artefact[];
  /** Those in force for the product and the sites' customers. Intake adds them, so that signatures bind their tests. */
  requirements?: RequirementSpec[];
  /** Adds to the release's list, or to the rehearsal's draft. */
  mayChange?: MayChange;
  /** How long a site is monitored after it returns to service. */
  soakMs?: number;
  /** Required free disk space and maximum backup age. */
  preflight?: { freeBytes?: number; maxBackupAgeMs?: number };
  /** The copy that each rollback makes first. */
  safetyCopy?: Partial<CopyPolicy>;
  /** How other writers are held. Intake derives `steps` from the other fields. */
  writers?: WriterSettings & { steps?: Step[] };
  /** Planned durations of the upgrade's phases and of each site's stages. */
  phases?: Partial<Record<UpgradePhase, PhasePlan>>;
  stages?: Partial<Record<SiteStage, { plannedMs: number }>>;
  /** `plan` may only strengthen the risk class's policy. `passFreeze` lets an emergency override a freeze. */
  approvals?: { plan?: PolicyId; passFreeze?: PolicyId };
  /** Can extend the contractual notice period but not shorten it. */
  noticeMs?: number;
  /** Earliest start, ISO 8601 with an offset. Default: as soon as notice periods and windows allow. */
  startAt?: string;
};

/** A plan without its instructions; see `scriptedPlan`. */
export type ScriptedPlan = Omit<UpgradePlan, 'recipe' | 'checks' | 'regression' | 'invariants'> & {
  recipe: Recipe;
  checks: HealthCheck[];
  regression: HealthCheck[];
  invariants: Invariant[];
};
