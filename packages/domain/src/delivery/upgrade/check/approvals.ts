/** Checks that every required signature has an eligible signer. */

import { msg } from '@perennial/messages/message';
import { policies } from '../../../platform/approval/policies.ts';
import type { ApprovalPolicy, PolicyId } from '../../../platform/approval/rules.ts';
import { eligible, lacking, type Place, placesOf, spareOf } from '../../../platform/approval/signers.ts';
import { smallTeamPolicy } from '../../../platform/approval/small-team.ts';
import { isCustomerRole, type Role } from '../../../scope/rules.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import { leastPolicyOf, planPolicyOf } from '../run/terms/of-plan.ts';
import type { KnownSite, PlanFinding, UpgradeFacts } from './facts.ts';
import { error, warning } from './find.ts';

type RequiredApproval = { path: string; id: PolicyId; least: PolicyId; customer: string | undefined };

const missingSigner = ({ path, id, customer }: RequiredApproval, { role, people }: Place): PlanFinding => {
  const nobody =
    isCustomerRole(role) && customer
      ? msg('rollout.noCustomerHolder', { customer })
      : msg('rollout.noHolder');
  const why = people.length === 0 ? nobody : msg('rollout.holderBusy');
  const grant = `\`perennial user grant PERSON --role ${role}\``;
  return error(
    path,
    'role',
    msg('rollout.signerMissing', { id, role, why }),
    msg('remedy.grantSigner', { command: grant }),
  );
};

/** Only a warning: the review comes later and must not delay an emergency change. */
const missingReviewer = ({ path }: RequiredApproval, reviewers: readonly Role[]): PlanFinding => {
  const roles = reviewers.filter((role) => !isCustomerRole(role));
  const grant = '`perennial user grant PERSON --role ROLE`';
  return warning(
    path,
    'review',
    msg('rollout.noReviewer'),
    msg('remedy.grantReviewer', { role: roles, command: grant }),
  );
};

const seatFindings = (approval: RequiredApproval, facts: UpgradeFacts): PlanFinding[] => {
  const candidates = { holders: facts.holders, customer: approval.customer, excluded: [facts.author] };
  const standard: ApprovalPolicy = policies[approval.id];
  const policy = facts.smallTeam ? smallTeamPolicy(standard, candidates) : standard;
  const { retrospective, breakGlass } = policy;
  const places = placesOf(policy.seats, candidates);
  const spare = spareOf(policy);
  const empty = lacking(places, spare);
  // No customer owner can sign for several customers, so do not suggest granting that role.
  const toGrant = empty.filter(({ role }) => approval.customer !== undefined || !isCustomerRole(role));
  if (empty.length > 0) return toGrant.map((place) => missingSigner(approval, place));
  if (!retrospective || !breakGlass) return [];
  const review = { required: true, people: eligible(breakGlass.reviewers, candidates) };
  return lacking([...places, review], spare).length > 0
    ? [missingReviewer(approval, breakGlass.reviewers)]
    : [];
};

/** Allowed substitutes for a policy. None has fewer signatures or drops an emergency's review. */
const strongerPolicies: Partial<Record<PolicyId, readonly PolicyId[]>> = {
  change: ['two-of-three', 'major-change'],
  fleet: ['major-fleet'],
};

/** Rejects a policy that is too weak for the risk, or makes one customer sign for another. */
const policyFindings = ({ path, id, least }: RequiredApproval): PlanFinding[] => {
  const enough = [least, ...(strongerPolicies[least] ?? [])];
  return enough.includes(id)
    ? []
    : [error(path, 'policy', msg('rollout.weakPolicy', { id }), msg('remedy.policy', { policies: enough }))];
};

export const approvalFindings = (
  { approvals = {}, risk }: ValidPlanFields,
  facts: UpgradeFacts,
  chosen: readonly KnownSite[],
): PlanFinding[] => {
  if (risk === undefined || chosen.length === 0) return [];
  const customers = new Set(chosen.map((site) => site.customer));
  const [first] = customers;
  const customer = customers.size === 1 ? first : undefined;
  const approval: RequiredApproval[] = [
    {
      path: '/approvals/plan',
      id: planPolicyOf({ approvals, risk }, customer),
      least: leastPolicyOf(risk, customer),
      customer,
    },
    ...(approvals.passFreeze === undefined
      ? []
      : [
          {
            path: '/approvals/passFreeze',
            id: approvals.passFreeze,
            // Overriding a freeze needs the normal policy, not the faster emergency one.
            least: leastPolicyOf('normal', customer),
            customer,
          },
        ]),
  ];
  return approval.flatMap((one) => {
    const wrong = policyFindings(one);
    return wrong.length > 0 ? wrong : seatFindings(one, facts);
  });
};
