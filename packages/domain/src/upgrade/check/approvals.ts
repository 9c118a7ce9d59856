/** Whether there is anybody to sign what the plan needs signed. */

import { msg } from '@perennial/messages/message';
import { policies } from '../../approval/policies.ts';
import { leftEmpty } from '../../approval/quorum/seating.ts';
import type { ApprovalPolicy, PolicyId } from '../../approval/rules.ts';
import { isCustomerRole, type Role } from '../../scope/rules.ts';
import type { SoundFields } from '../plan/sound-fields.ts';
import { leastPolicyOf, planPolicyOf } from '../run/terms/of-plan.ts';
import type { KnownSite, PlanFinding, UpgradeFacts } from './facts.ts';
import { error, warning } from './find.ts';

type Asked = { path: string; id: PolicyId; least: PolicyId; customer: string | undefined };

/** One signature, and who may give it. */
type Place = { people: string[]; required: boolean };
type RolePlace = Place & { role: Role };

/** The author's own signature does not count. */
const holdersOf = (roles: readonly Role[], { customer }: Asked, facts: UpgradeFacts): string[] =>
  facts.holders
    .filter(({ role, person }) => roles.includes(role) && person !== facts.author)
    .filter((one) => !isCustomerRole(one.role) || (customer !== undefined && one.customer === customer))
    .map(({ person }) => person);

/** The places that stay empty, where that keeps the quorum from being reached. `spare`: how many it can do without. */
const lacking = <P extends Place>(places: readonly P[], spare: number): P[] => {
  const empty = leftEmpty(places.toSorted((a, b) => Number(b.required) - Number(a.required)));
  return empty.length > spare || empty.some(({ required }) => required) ? empty : [];
};

const nobodySigns = ({ path, id, customer }: Asked, { role, people }: RolePlace): PlanFinding => {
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

/** No error: an emergency does not wait for somebody who is needed a day later. */
const nobodyReviews = ({ path }: Asked, reviewers: readonly Role[]): PlanFinding => {
  const roles = reviewers.filter((role) => !isCustomerRole(role));
  const grant = '`perennial user grant PERSON --role ROLE`';
  return warning(
    path,
    'review',
    msg('rollout.noReviewer'),
    msg('remedy.grantReviewer', { role: roles, command: grant }),
  );
};

const seatFindings = (asked: Asked, facts: UpgradeFacts): PlanFinding[] => {
  const { seats, need, retrospective, breakGlass }: ApprovalPolicy = policies[asked.id];
  const places = seats.flatMap(({ role, count, required = false }) =>
    Array.from({ length: count }, () => ({ role, required, people: holdersOf([role], asked, facts) })),
  );
  const spare = places.length - (need ?? places.length);
  const empty = lacking(places, spare);
  // Of several customers nobody signs as the owner, and nobody is to be granted that.
  const toGrant = empty.filter(({ role }) => asked.customer !== undefined || !isCustomerRole(role));
  if (empty.length > 0) return toGrant.map((place) => nobodySigns(asked, place));
  if (!retrospective || !breakGlass) return [];
  const review = { required: true, people: holdersOf(breakGlass.reviewers, asked, facts) };
  return lacking([...places, review], spare).length > 0 ? [nobodyReviews(asked, breakGlass.reviewers)] : [];
};

/** What may stand in the place of a policy: never fewer signatures, nor an emergency without its review. */
const orMore: Partial<Record<PolicyId, readonly PolicyId[]>> = {
  change: ['two-of-three', 'major-change'],
  fleet: ['major-fleet'],
};

/** Fewer signatures than the risk asks for, or ones that owners of several customers would have to give for each other. */
const policyFindings = ({ path, id, least }: Asked): PlanFinding[] => {
  const enough = [least, ...(orMore[least] ?? [])];
  return enough.includes(id)
    ? []
    : [error(path, 'policy', msg('rollout.weakPolicy', { id }), msg('remedy.policy', { policies: enough }))];
};

export const approvalFindings = (
  { approvals = {}, risk }: SoundFields,
  facts: UpgradeFacts,
  chosen: readonly KnownSite[],
): PlanFinding[] => {
  if (risk === undefined || chosen.length === 0) return [];
  const customers = new Set(chosen.map((site) => site.customer));
  const [first] = customers;
  const customer = customers.size === 1 ? first : undefined;
  const asked: Asked[] = [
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
            // Whoever froze the site agreed to less haste than the emergency itself has.
            least: leastPolicyOf('normal', customer),
            customer,
          },
        ]),
  ];
  return asked.flatMap((one) => {
    const wrong = policyFindings(one);
    return wrong.length > 0 ? wrong : seatFindings(one, facts);
  });
};
