import { isDeepStrictEqual } from 'node:util';
import type { Site } from '@perennial/domain/customers/register/schema';
import type { RequirementSpec } from '@perennial/domain/quality/requirement/rules';
import type { RequirementStatus } from '../../revalidation/queries/status.ts';

export const siteResults = ['passed', 'failed', 'untested'] as const;

/** `tested`: the requirements as they were worded in the pack's protocol. */
export type SiteResults = { site: Site; status: RequirementStatus | undefined; tested: RequirementSpec[] };

export type RequirementTrace = Pick<RequirementSpec, 'key' | 'customer' | 'title'> & {
  product: string;
  sites: { site: string; result: (typeof siteResults)[number]; pack?: string; version?: string }[];
};

/** A pass counts only for the title and the tests that the requirement has now. */
export const traceRequirement = (
  product: string,
  { key, customer, title, tests }: RequirementSpec,
  results: SiteResults[],
): RequirementTrace => {
  // A site whose products are not recorded may have this one.
  const applies = ({ site }: SiteResults): boolean =>
    (customer === undefined || customer === site.customer) &&
    (!site.installed?.length || site.installed.some((one) => one.product === product));
  const sites = results.filter(applies).map(({ site, status, tested }): RequirementTrace['sites'][number] => {
    const signed = { site: site.id, pack: status?.pack, version: status?.version };
    if (status?.failed.includes(key)) return { ...signed, result: 'failed' };
    const isCurrent = tested.some(
      (one) => one.key === key && isDeepStrictEqual([one.title, one.tests], [title, tests]),
    );
    return isCurrent && status?.passed.includes(key)
      ? { ...signed, result: 'passed' }
      : { site: site.id, result: 'untested' };
  });
  return { product, key, customer, title, sites };
};
