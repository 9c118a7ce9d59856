/** Warns of a revalidation that nobody could finish. The people may still join before the upgrade ends. */

import { msg } from '@perennial/messages/message';
import { eligible } from '../../approval/signers.ts';
import type { UpgradePlan } from '../plan/rules.ts';
import type { KnownSite, PlanFinding, UpgradeFacts } from './facts.ts';
import { warning } from './find.ts';

export const requirementFindings = (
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
