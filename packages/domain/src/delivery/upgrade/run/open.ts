/** Builds an upgrade's initial record. */
import type { Metering } from '../../../contracts/entitlement/rules.ts';
import type { KnownHours } from '../../../platform/flow/phase-plan/of-plan.ts';
import type { Person } from '../../../platform/signature/rules.ts';
import type { UpgradePlan } from '../plan/rules.ts';
import { noSites, type UpgradeEvent, type UpgradeRecord } from './rules.ts';
import { upgradeTermsOf } from './terms/of-plan.ts';

export type UpgradeOpening = Metering & {
  tenant: string;
  /** Set if exactly one customer is affected. */
  customer?: string;
  customerName?: string;
  no: string;
  plan: UpgradePlan;
  planHash: string;
  /** Number of its change record. */
  change?: string;
  author: Person;
  workflowId: string;
  requestId: string;
  /** Business hours of phases that wait for people. Default: 24x7. */
  hours?: KnownHours;
};

const lettersOf = (text: string): string => text.toLowerCase().replaceAll(/[^a-z0-9]/g, '');

/** A drafted plan is named after its release, which the title then says only once. */
const titleOf = ({ name, release }: UpgradePlan): string => {
  const target = `${release.product} ${release.version}`;
  return lettersOf(name) === lettersOf(target) ? target : `${name}: ${target}`;
};

export const openUpgrade = (
  { plan, author, workflowId, requestId, hours, ...ids }: UpgradeOpening,
  now: number,
): { record: UpgradeRecord; event: UpgradeEvent } => {
  const { release, risk } = plan;
  const record: UpgradeRecord = {
    ...ids,
    title: titleOf(plan),
    release,
    risk,
    planVersion: 1,
    terms: upgradeTermsOf(plan, ids.customer, hours),
    author,
    state: 'ready',
    phase: 'impact',
    phases: [],
    waves: [],
    sites: noSites,
    approvals: [],
    staging: 'pending',
    blockers: [],
    openedAt: now,
    updatedAt: now,
    seq: 1,
    rev: 1,
    workflow: { id: workflowId },
  };
  const actor = { id: author.id, kind: 'person' } as const;
  const data = { planHash: ids.planHash, planVersion: 1, release: `${release.product}@${release.version}` };
  return { record, event: { seq: 1, kind: 'opened', at: now, actor, data, requestId } };
};
