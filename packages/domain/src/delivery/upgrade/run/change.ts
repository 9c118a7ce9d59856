/** Maps an upgrade to its vendor-level change record. Each site also has a change record under its customer. */

import { upgradeReportMessages } from '@perennial/messages/delivery/upgrade-report';
import { inBothLanguages } from '@perennial/messages/translate';
import type { ChangeCheck, ChangeContent, ChangeRecord, ChangeStep } from '../../change/rules.ts';
import { hasInstructions, type PlanParts } from '../manual/scripted.ts';
import type { UpgradePlan } from '../plan/rules.ts';
import { rehearsalId } from '../rehearsal/rules.ts';
import type { UpgradeRecord } from './rules.ts';

type Affected = Pick<ChangeContent, 'sites' | 'modules' | 'items'>;

type Rehearsed = PlanParts & Pick<UpgradePlan, 'requirements'>;

const rehearsalResult = (plan: Rehearsed): string => {
  if (hasInstructions(plan)) return inBothLanguages(upgradeReportMessages, ' ', (t) => t('rehearsedByHand'));
  const tests = plan.requirements?.flatMap((one) => one.tests) ?? [];
  return tests.some(({ kind, writes }) => kind === 'probe' && writes)
    ? inBothLanguages(upgradeReportMessages, ' ', (t) => t('rehearsedWithWrites'))
    : 'Everything measured before was the same afterwards';
};

const rehearsalEvidence = (
  rehearsal: UpgradePlan['rehearsal'],
  plan: Rehearsed,
): { what: string; result: string } =>
  rehearsal.waived
    ? { what: 'No rehearsal', result: 'The plan needs the customer’s waiver instead' }
    : { what: `Rehearsal at ${rehearsalId(rehearsal)}, there and back`, result: rehearsalResult(plan) };

/** `isRehearsed`: true once approval is requested, which follows the rehearsal. */
export const contentOfUpgrade = (
  { no, title, risk }: Pick<UpgradeRecord, 'no' | 'title' | 'risk'>,
  { reason, impact, rehearsal, ...parts }: Pick<UpgradePlan, 'reason' | 'impact' | 'rehearsal'> & Rehearsed,
  affected: Affected,
  isRehearsed: boolean,
): ChangeContent => ({
  kind: 'upgrade',
  risk,
  title,
  reason,
  impact,
  ...affected,
  evidence:
    isRehearsed || rehearsal.waived ? [{ ...rehearsalEvidence(rehearsal, parts), attachments: [] }] : [],
  rollbackPlan: hasInstructions(parts)
    ? inBothLanguages(upgradeReportMessages, ' ', (t) => t('rollbackByHand'))
    : `Step by step or from the snapshot, ${rehearsal.waived ? 'not' : 'as'} rehearsed; then all is measured as before`,
  source: { type: 'upgrade', id: no },
});

type Run = Pick<
  UpgradeRecord,
  'outcome' | 'approvals' | 'planHash' | 'waves' | 'sites' | 'rollback' | 'abort' | 'author'
>;
type PlanApproval = UpgradeRecord['approvals'][number];

const isAlive = ({ state }: PlanApproval): boolean =>
  state === 'pending' || state === 'approved' || state === 'executing';

const whileApproving = (planApproval: PlanApproval): ChangeStep | undefined => {
  switch (planApproval.state) {
    case 'pending':
      return undefined;
    case 'approved':
    case 'executing':
      return { name: 'grant' };
    case 'rejected':
      return { name: 'refuse' };
    case 'expired':
    case 'withdrawn':
      return { name: 'lapse' };
  }
};

const lastStep = (
  { outcome, sites, rollback, abort }: Run,
  checks: ChangeCheck[],
): ChangeStep | undefined => {
  if (outcome === undefined) return undefined;
  if (outcome !== 'rolled-back' && sites.done > 0) {
    const { done, total } = sites;
    const note =
      done < total && inBothLanguages(upgradeReportMessages, ' ', (t) => t('onlyUpgraded', { done, total }));
    return {
      name: 'verify',
      checks: checks.map((one) => (note ? { ...one, note: `${note} ${one.note ?? ''}`.trim() } : one)),
    };
  }
  return {
    name: 'rollback',
    result: sites.failed === 0 ? 'equal' : 'unknown',
    reason: rollback?.reason ?? abort?.reason ?? 'no site has kept the new version',
  };
};

/**
 * The next transition that syncs the change record with its upgrade, if any. A manually opened change with its own
 * approval waits for that approval.
 */
export const stepAfterUpgrade = (
  { state, approval }: Pick<ChangeRecord, 'state' | 'approval'>,
  run: Run,
  checks: ChangeCheck[] = [],
): ChangeStep | undefined => {
  const { outcome, approvals, planHash, waves, author } = run;
  const hasBegun = waves.some(({ startedAt }) => startedAt !== undefined);
  const plans = approvals.filter(({ gate }) => gate === 'plan');
  const planApproval = plans.findLast((one) => one.planHash === planHash);
  const isOurs = plans.some(({ no }) => no === approval);
  const isOver = outcome !== undefined && !hasBegun;
  switch (state) {
    case 'open':
    case 'rejected':
      if (isOver) return { name: 'withdraw' };
      return planApproval && isAlive(planApproval) ? { name: 'ask', approval: planApproval.no } : undefined;
    case 'approving':
      if (isOver) return { name: 'withdraw' };
      if (!isOurs) return undefined;
      return planApproval?.no === approval && planApproval ? whileApproving(planApproval) : { name: 'lapse' };
    case 'approved':
      if (hasBegun) return { name: 'execute', executor: author };
      if (isOver) return { name: 'withdraw' };
      return isOurs && (planApproval?.no !== approval || planApproval?.state === 'pending')
        ? { name: 'lapse' }
        : undefined;
    case 'executing':
      return lastStep(run, checks);
    case 'verifying':
      return outcome === undefined ? undefined : { name: 'close' };
    case 'closed':
    case 'rolled-back':
    case 'withdrawn':
      return undefined;
  }
};
