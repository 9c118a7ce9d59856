import type { Site } from '../../../customers/register/schema.ts';
import { isSameVersion } from '../../release/versions.ts';

type Rollout = { staging: string; product: string; from: string; sites: readonly { site: string }[] };

/**
 * Whether the staging site can leave its version. A production site on that version which the plan left out still
 * needs a rehearsal from it, unless another staging site has it. The plan's own sites can be retried without one.
 */
export const mayFollowRollout = (
  { staging, product, from, sites }: Rollout,
  registered: readonly Pick<Site, 'id' | 'staging' | 'installed'>[],
): boolean => {
  const behind = registered.filter(({ installed = [] }) =>
    installed.some((one) => one.product === product && isSameVersion(one.version, from)),
  );
  if (!behind.some((site) => site.id === staging && site.staging)) return false;
  const included = new Set(sites.map(({ site }) => site));
  const others = behind.filter(({ id }) => !included.has(id));
  return others.length === 0 || others.some((site) => site.staging);
};
