import { fact, superseded } from '@perennial/feature-kit/gate/facts';
import { registeredName } from '@perennial/store/customers/register/name';
import type { Describe, GatesOf } from '../../gate.ts';
import { securityTexts } from '../protection/messages.ts';
import { decisionsHash } from './actions/decide.ts';
import type { meta } from './meta.ts';

/** Every account is listed, because the signature is for each. */
const describeReview: Describe = async (store, scope, { subject, record }) => {
  const review = await store.securityReviews.get(scope, subject.id);
  if (!review) return undefined;
  if (decisionsHash(review) !== record.hash) return superseded;
  const site = await registeredName(store, scope, 'sites', review.site);
  return (d, locale) => [
    ...fact(d('basis.sites'), site),
    ...(['revoke', 'confirm'] as const).flatMap((wanted) =>
      fact(
        securityTexts(locale)(`decision.${wanted}`),
        ...review.accounts.filter(({ decision }) => decision === wanted).map(({ name }) => name),
      ),
    ),
  ];
};

export const gates: GatesOf<typeof meta> = {
  review: { facts: { permission: 'site-security.read', describe: describeReview } },
};
