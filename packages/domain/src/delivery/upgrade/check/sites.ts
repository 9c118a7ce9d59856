/** Validates the site selection and each selected site. */

import { msg } from '@perennial/messages/message';
import { siteFindings } from '../../release/compatibility.ts';
import type { Release } from '../../release/rules.ts';
import { compareVersions } from '../../release/versions.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import type { KnownSite, PlanFinding, UpgradeFacts } from './facts.ts';
import { at, error, unknown, warning } from './find.ts';
import { targetFindings } from './manual.ts';

const unknownCodes = {
  site: 'rollout.unknownSite',
  customer: 'rollout.unknownCustomer',
  ring: 'rollout.unknownRing',
} as const;

/** JSON pointer to the part of the plan that selects the site. */
export const placeOf = ({ select }: ValidPlanFields, site: string): string => {
  const i = select?.sites?.indexOf(site) ?? -1;
  return i === -1 ? '/select' : `/select/sites/${i}`;
};

/** Reports unknown sites, customers and rings. */
export const nameFindings = (plan: ValidPlanFields, { sites }: UpgradeFacts): PlanFinding[] => {
  const known = {
    site: sites.map(({ id }) => id),
    customer: [...new Set(sites.map(({ customer }) => customer))],
    ring: [...new Set(sites.flatMap(({ ring }) => ring ?? []))],
  };
  const unknownIn = (
    kind: keyof typeof unknownCodes,
    path: string,
    given: readonly string[] = [],
  ): PlanFinding[] =>
    given.flatMap((name, i) =>
      known[kind].includes(name)
        ? []
        : [unknown(`${path}/${i}`, msg(unknownCodes[kind], { name }), name, known[kind])],
    );
  const { select, rehearsal, waves = [] } = plan;
  return [
    ...unknownIn('site', '/select/sites', select?.sites),
    ...unknownIn('customer', '/select/customers', select?.customers),
    ...unknownIn('ring', '/select/rings', select?.rings),
    ...unknownIn('site', '/select/except', select?.except),
    ...(rehearsal === undefined || known.site.includes(rehearsal.site)
      ? []
      : [
          unknown(
            '/rehearsal/site',
            msg(unknownCodes.site, { name: rehearsal.site }),
            rehearsal.site,
            known.site,
          ),
        ]),
    ...waves.flatMap(({ take }, i) => [
      ...('sites' in take ? unknownIn('site', `/waves/${i}/take/sites`, take.sites) : []),
      ...('ring' in take && !known.ring.includes(take.ring)
        ? [
            unknown(
              `/waves/${i}/take/ring`,
              msg(unknownCodes.ring, { name: take.ring }),
              take.ring,
              known.ring,
            ),
          ]
        : []),
    ]),
  ];
};

/** Checks that the site can run the plan's scripts and is compatible with the release. */
export const partFindings = (
  path: string,
  plan: ValidPlanFields,
  site: KnownSite,
  release: Release | undefined,
): PlanFinding[] => [
  ...targetFindings(path, plan, site),
  ...(release ? siteFindings(release, site.inventory).map((one) => at(path, one)) : []),
];

export const versionAt = ({ inventory }: KnownSite, product: string): string | undefined =>
  inventory.installed.find((one) => one.product === product)?.version;

/** Reports a rehearsal that is unrepresentative or would affect production users. */
export const rehearsalFindings = (
  plan: ValidPlanFields,
  facts: UpgradeFacts,
  release: Release | undefined,
  chosen: readonly KnownSite[],
): PlanFinding[] => {
  const { rehearsal } = plan;
  const path = '/rehearsal/site';
  const site = facts.sites.find(({ id }) => id === rehearsal?.site);
  if (!site || rehearsal?.waived) return [];
  const product = release?.product ?? '';
  const from = versionAt(site, product);
  if (release && site.staging && from !== undefined && compareVersions(from, release.version) === 0) {
    const installed = msg('compatibility.alreadyInstalled', { site: site.id, product, version: from });
    // The rehearsal is not repeated once a wave has begun.
    return facts.begun?.length ? [] : [error(path, 'installed', installed, msg('remedy.stagingBack'))];
  }
  const others = [...new Set(chosen.flatMap((one) => versionAt(one, product) ?? []))]
    .filter((version) => version !== from)
    .toSorted(compareVersions);
  return [
    ...(site.staging || rehearsal?.scratch
      ? []
      : [
          error(
            path,
            'productive',
            msg('rollout.productionRehearsal', { site: site.id }),
            msg('remedy.stagingOrScratch'),
          ),
        ]),
    ...partFindings(path, plan, site, release),
    ...(from === undefined || others.length === 0
      ? []
      : [
          warning(
            path,
            'rehearsal',
            msg('rollout.otherVersions', { from, others }),
            msg('remedy.rehearseOthers'),
          ),
        ]),
  ];
};
