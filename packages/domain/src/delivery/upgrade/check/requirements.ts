/** Warns of what would leave a revalidation unfinished, while the plan can still be changed. */

import { msg } from '@perennial/messages/message';
import { eligible } from '../../../platform/approval/signers.ts';
import type { RequirementTest } from '../../../quality/requirement/rules.ts';
import { isScriptless } from '../manual/scriptless.ts';
import type { UpgradePlan } from '../plan/rules.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import type { KnownSite, PlanFinding, UpgradeFacts } from './facts.ts';
import { warning } from './find.ts';
import { addressFor, namesOf } from './probes.ts';

const signerFindings = (
  { requirements = [] }: Pick<UpgradePlan, 'requirements'>,
  { holders }: Pick<UpgradeFacts, 'holders'>,
  sites: readonly KnownSite[],
): PlanFinding[] =>
  [...new Set(sites.filter(({ staging }) => !staging).map(({ customer }) => customer))]
    .filter((customer) => requirements.some((one) => (one.customer ?? customer) === customer))
    .filter((customer) => eligible(['customer-owner'], { holders, customer, excluded: [] }).length === 0)
    .map((customer) =>
      warning(
        '/select',
        'role',
        msg('rollout.noPackSigner', { customer }),
        msg('remedy.grantSigner', { command: '`perennial user grant PERSON --role customer-owner`' }),
      ),
    );

const unrunnableFindings = (
  plan: ValidPlanFields,
  facts: UpgradeFacts,
  sites: readonly KnownSite[],
): PlanFinding[] => {
  const { requirements = [], rehearsal } = plan;
  const rehearsed = facts.sites.find(({ id }) => id === rehearsal?.site && !rehearsal.waived);
  const hasShell = !isScriptless(plan);
  const cannotRun = (test: RequirementTest, customer: string | undefined): boolean => {
    if (test.kind !== 'probe') return false;
    if (test.probe.kind === 'command' && !hasShell) return true;
    const address = addressFor[test.probe.kind];
    const applies = (site: KnownSite): boolean => (customer ?? site.customer) === site.customer;
    const lacksAddress = ({ addresses }: KnownSite): boolean =>
      address !== undefined && !addresses.includes(address);
    return test.writes
      ? !rehearsed || !applies(rehearsed) || lacksAddress(rehearsed)
      : sites.filter(applies).some(lacksAddress);
  };
  const tests = requirements.flatMap(({ key, customer, tests: all }) =>
    all.filter((test) => cannotRun(test, customer)).map(({ id }) => ({ id: `${key}/${id}` })),
  );
  return tests.length === 0
    ? []
    : [
        warning(
          '/select',
          'manual',
          msg('rollout.probesByHand', { tests: namesOf(tests) }),
          msg('rollout.probesByHandRemedy'),
        ),
      ];
};

export const requirementFindings = (
  plan: ValidPlanFields,
  facts: UpgradeFacts,
  sites: readonly KnownSite[],
): PlanFinding[] =>
  plan.requirements ? [...signerFindings(plan, facts, sites), ...unrunnableFindings(plan, facts, sites)] : [];
