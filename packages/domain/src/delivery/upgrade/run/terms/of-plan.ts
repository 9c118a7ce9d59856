/** Extracts the plan settings that the workflows need. */

import { dayMs, hourMs } from '../../../../contracts/calendar/dates.ts';
import type { PolicyId } from '../../../../platform/approval/rules.ts';
import { configuredMs, type KnownHours, phaseHours } from '../../../../platform/flow/phase-plan/of-plan.ts';
import { policyOfRisk, type RiskClass } from '../../../change/rules.ts';
import type { UpgradePlan } from '../../plan/rules.ts';
import { rehearsalGateOf, rehearsalId } from '../../rehearsal/rules.ts';
import { siteTermsOf } from '../../site/terms/rules.ts';
import type { PlannedWave } from '../../waves/rules.ts';
import { type UpgradePhase, upgradePhases } from '../phases/rules.ts';
import type { UpgradeTerms, WaveTerms } from './rules.ts';

/** The rollout's default is replaced by an estimate from the windows once its start is known. */
const defaultPlannedMs: Omit<Record<UpgradePhase, number>, 'rehearsal'> = {
  impact: hourMs,
  approval: 3 * dayMs,
  notice: dayMs,
  rollout: 90 * dayMs,
  review: 7 * dayMs,
};

/** One site's upgrade and rollback, plus a day for its window to open. */
const rehearsalMs = (plan: UpgradePlan): number =>
  Object.values(siteTermsOf(plan).plannedMs).reduce((sum, ms) => sum + ms, dayMs);

/** Phases that wait for people. The notice period itself does not count against `notice`. */
export const waitingPhases: Partial<Record<UpgradePhase, { workingDays?: number }>> = {
  impact: {},
  approval: { workingDays: 3 },
  notice: { workingDays: 1 },
  review: { workingDays: 5 },
};

const policyOfFleet = {
  standard: 'fleet',
  normal: 'fleet',
  major: 'major-fleet',
  emergency: 'emergency-change',
} as const satisfies Record<RiskClass, PolicyId>;

/**
 * The minimum approval policy. Customers cannot sign for each other, so vendor staff sign a multi-customer plan and
 * each customer receives a change notice.
 */
export const leastPolicyOf = (risk: RiskClass, customer?: string): PolicyId =>
  (customer === undefined ? policyOfFleet : policyOfRisk)[risk];

export const planPolicyOf = (
  { approvals, risk }: Pick<UpgradePlan, 'approvals' | 'risk'>,
  customer?: string,
): PolicyId => approvals?.plan ?? leastPolicyOf(risk, customer);

/** `customer`: set if only one is affected. `known`: the phases' business hours; default 24x7. */
export const upgradeTermsOf = (plan: UpgradePlan, customer?: string, known?: KnownHours): UpgradeTerms => {
  const passFreeze = plan.approvals?.passFreeze;
  const rehearsalGate = rehearsalGateOf(plan.rehearsal);
  const { phases = {} } = plan;
  return {
    plannedMs: { ...defaultPlannedMs, rehearsal: rehearsalMs(plan), ...configuredMs(upgradePhases, phases) },
    ...(known ? { hours: phaseHours(upgradePhases, phases, waitingPhases, known) } : {}),
    policies: {
      plan: planPolicyOf(plan, customer),
      ...(passFreeze === undefined ? {} : { 'pass-freeze': passFreeze }),
      ...(rehearsalGate === 'waiver' && { waiver: 'customer' }),
    },
    rehearsal: rehearsalId(plan.rehearsal),
    ...(rehearsalGate && { rehearsalGate }),
    ...(plan.startAt === undefined ? {} : { startAt: Date.parse(plan.startAt) }),
  };
};

export const waveTermsOf = ({ waves }: UpgradePlan, { number, name, plan }: PlannedWave): WaveTerms => {
  const { parallel = 5, soakMs = 0, maxFailed = 0 } = waves[plan] ?? {};
  return { number, name, parallel, soakMs, maxFailed };
};
