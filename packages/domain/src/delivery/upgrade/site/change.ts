/** Maps a site upgrade to the customer's change record. */

import { english } from '@perennial/messages/message';
import type { Person } from '../../../platform/signature/rules.ts';
import type { ChangeRecord, ChangeStep, RollbackResult } from '../../change/rules.ts';
import { losesData } from '../loss/rules.ts';
import type { PlanParts } from '../manual/scripted.ts';
import type { SiteUpgrade } from './rules.ts';
import { verifiedChecks } from './verified.ts';

type Site = Pick<SiteUpgrade, 'outcome' | 'begun' | 'downSince' | 'rollback'> &
  Partial<Pick<SiteUpgrade, 'steps'>>;

const resultOf = ({ outcome, rollback }: Site): RollbackResult => {
  const verdict = rollback?.verdict ?? 'passed';
  if (outcome === 'skipped' || (outcome === 'rolled-back' && verdict === 'passed')) return 'equal';
  return verdict === 'failed' ? 'different' : 'unknown';
};

const lastSteps = (site: Site, plan: PlanParts): ChangeStep[] => {
  const { outcome, rollback } = site;
  if (outcome === undefined) return [];
  if (outcome === 'done')
    return [{ name: 'verify', checks: verifiedChecks(plan, [site.steps ?? []]) }, { name: 'close' }];
  const { loss, approval, reason = english('site.handedOver') } = rollback ?? {};
  return [
    {
      name: 'rollback',
      ...(approval && { approval }),
      result: resultOf(site),
      reason:
        loss && losesData(loss) ? english('data.discarded', { reason, backup: loss.backup ?? '-' }) : reason,
    },
  ];
};

/** The transitions that sync the change record with the site. The record starts as approved. */
export const stepsAfterSite = (
  { state }: Pick<ChangeRecord, 'state'>,
  site: Site,
  executor: Person,
  plan: PlanParts = {},
): ChangeStep[] => {
  if (state !== 'approved') return state === 'executing' ? lastSteps(site, plan) : [];
  const { outcome, begun, downSince } = site;
  if (outcome === 'skipped') return [{ name: 'withdraw' }];
  const isTouched = outcome !== undefined || begun.length > 0 || downSince !== undefined;
  return isTouched ? [{ name: 'execute', executor }, ...lastSteps(site, plan)] : [];
};
