/** Whether there is anybody to sign what the plan needs signed. */
import { policies } from '../../approval/policies.ts';
import type { ApprovalPolicy, PolicyId, Seat } from '../../approval/rules.ts';
import { isCustomerRole } from '../../scope/rules.ts';
import type { SoundFields } from '../plan/sound-fields.ts';
import { leastPolicyOf, planPolicyOf } from '../run/terms/of-plan.ts';
import type { KnownSite, PlanFinding, UpgradeFacts } from './facts.ts';
import { error } from './find.ts';

type Asked = { path: string; id: PolicyId; least: PolicyId; customer: string | undefined };

const seatsOf = (id: PolicyId): ApprovalPolicy => policies[id];

/** Seats whose role too few hold; the author's own signature does not count. */
const emptySeats = ({ seats }: ApprovalPolicy, customer: string | undefined, facts: UpgradeFacts): Seat[] =>
  seats.filter(({ role, count }) => {
    const people = facts.holders.filter(
      (one) =>
        one.role === role &&
        one.person !== facts.author &&
        (!isCustomerRole(role) || (customer !== undefined && one.customer === customer)),
    );
    return new Set(people.map(({ person }) => person)).size < count;
  });

const seatFindings = ({ path, id, customer }: Asked, facts: UpgradeFacts): PlanFinding[] => {
  const policy = seatsOf(id);
  const empty = emptySeats(policy, customer, facts);
  const total = policy.seats.reduce((sum, { count }) => sum + count, 0);
  const filled = total - empty.reduce((sum, { count }) => sum + count, 0);
  const isEnough = filled >= (policy.need ?? total) && !empty.some(({ required }) => required);
  if (isEnough) return [];
  // Of several customers nobody signs as the owner, and nobody is to be granted that.
  const toGrant = empty.filter(({ role }) => customer !== undefined || !isCustomerRole(role));
  return toGrant.map(({ role }) => {
    const [of, ofZh] =
      isCustomerRole(role) && customer ? [` of ${customer}`, `客户 ${customer} 中`] : ['', ''];
    return error(
      path,
      'role',
      [
        `the approval \`${id}\` needs a signature as ${role}, and nobody${of} who may give it holds the role`,
        `grant it: \`perennial user grant PERSON --role ${role}\``,
      ],
      [
        `审批 \`${id}\` 需要 ${role} 签名，但${ofZh}没有可签名的人持有该角色`,
        `请授予该角色：\`perennial user grant PERSON --role ${role}\``,
      ],
    );
  });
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
    : [
        error(
          path,
          'policy',
          [`\`${id}\` does not approve this upgrade`, `use ${enough.join(' or ')}, or leave it out`],
          [`\`${id}\` 不能用于审批此升级`, `请使用 ${enough.join(' 或 ')}，或删除该项`],
        ),
      ];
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
