/** Chooses where a drafted plan is rehearsed. */

import type { Release } from '@perennial/domain/delivery/release/rules';
import { compareVersions, isSameVersion, isWithin } from '@perennial/domain/delivery/release/versions';
import type { KnownSite, UpgradeFacts } from '@perennial/domain/delivery/upgrade/check/facts';
import { versionAt } from '@perennial/domain/delivery/upgrade/check/sites';
import { type Rehearsal, rehearsalGateOf } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { invalidField } from '@perennial/domain/errors';
import { type Message, msg } from '@perennial/messages/message';

/** Prefers the last plan's way, then a staging site that can take the release, then a scratch copy. */
export const rehearsalFor = (
  release: Release,
  chosen: readonly KnownSite[],
  { sites }: UpgradeFacts,
  last: Rehearsal | undefined,
  canCopy: boolean,
): Rehearsal => {
  const lastOrFirst = (some: readonly KnownSite[]): string | undefined =>
    (some.find(({ id }) => id === last?.site) ?? some[0])?.id;
  const staging = sites
    .filter((site) => site.staging && versionAt(site, release.product))
    .toSorted((a, b) => Number(b.hasTarget) - Number(a.hasTarget));
  const fitting = lastOrFirst(
    staging.filter((site) => isWithin(versionAt(site, release.product) ?? '', release.from)),
  );
  const [production, anyStaging] = [lastOrFirst(chosen), lastOrFirst(staging)];
  const lastGate = last && rehearsalGateOf(last);
  if (production && canCopy && (lastGate === 'scratch' || !fitting))
    return { site: production, scratch: true };
  if (anyStaging) return { site: fitting ?? anyStaging };
  if (production && lastGate) return { ...last, site: production };
  throw invalidField('', 'rehearsal', msg('upgradeSetup.noStaging', { product: release.product }));
};

/** If one of the product's `upgrades` left the staging site on a version that cannot take the release, says how to move it. */
export const stagingRemedy = (
  release: Release,
  staging: KnownSite,
  upgrades: readonly UpgradeRecord[],
): Message | undefined => {
  const [site, version = ''] = [staging.id, versionAt(staging, release.product)];
  const rolledOut = upgrades.filter((one) => one.staging === 'stays' || one.staging === 'ended');
  if (isSameVersion(version, release.version)) {
    const followed = rolledOut.find((one) => one.release.version === release.version);
    return followed && msg('upgradeSetup.stagingAhead', { site, version, no: followed.no });
  }
  if (isWithin(version, release.from) || compareVersions(version, release.version) > 0) return undefined;
  const running = upgrades.find(
    (one) => !one.outcome && !rolledOut.includes(one) && isWithin(one.release.version, release.from),
  );
  if (running) return msg('upgradeSetup.stagingBusy', { no: running.no, version: running.release.version });
  const missed = rolledOut.find((one) => isWithin(one.release.version, release.from));
  return missed && msg('upgradeSetup.stagingBehind', { site, version, no: missed.no });
};
