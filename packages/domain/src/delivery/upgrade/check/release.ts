/** Checks that the release exists, is released and has satisfiable dependencies. */

import { msg } from '@perennial/messages/message';
import { stateFindings } from '../../release/compatibility.ts';
import { dependencyCycle } from '../../release/dependencies.ts';
import { type Release, releaseId } from '../../release/rules.ts';
import { isWithin } from '../../release/versions.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import type { PlanFinding, UpgradeFacts } from './facts.ts';
import { at, error, unknown } from './find.ts';

export const releaseOf = (
  { release }: ValidPlanFields,
  { releases }: Pick<UpgradeFacts, 'releases'>,
): Release | undefined => release && releases.find((one) => releaseId(one) === releaseId(release));

/** Dependencies that no released version satisfies. */
const unmet = (release: Release, usable: readonly Release[]): PlanFinding[] =>
  release.dependsOn
    .filter(
      ({ product, range }) => !usable.some((one) => one.product === product && isWithin(one.version, range)),
    )
    .map(({ product, range }) =>
      error(
        '/release',
        'unmet',
        msg('rollout.unmetDependency', { release: releaseId(release), product, range }),
        msg('remedy.releaseDependency', { product }),
      ),
    );

export const releaseFindings = (plan: ValidPlanFields, facts: UpgradeFacts): PlanFinding[] => {
  if (!plan.release) return [];
  const { product } = plan.release;
  const release = releaseOf(plan, facts);
  if (!release) {
    const versions = facts.releases.filter((one) => one.product === product).map(({ version }) => version);
    return versions.length > 0
      ? [
          unknown(
            '/release/version',
            msg('rollout.unknownRelease', { product, name: plan.release.version }),
            plan.release.version,
            versions,
          ),
        ]
      : [
          unknown(
            '/release/product',
            msg('rollout.unknownProduct', { name: product }),
            product,
            facts.releases.map((one) => one.product),
          ),
        ];
  }
  const usable = facts.releases.filter(({ state }) => state === 'released');
  const cycle = dependencyCycle(release, usable);
  return [
    ...stateFindings(release).map((one) => at('/release', one)),
    ...unmet(release, usable),
    ...(cycle
      ? [
          error(
            '/release',
            'cycle',
            msg('rollout.cycle', { cycle: cycle.join(' → ') }),
            msg('remedy.breakCycle'),
          ),
        ]
      : []),
  ];
};
