/** What was installed over a version stands on it: it has to go first. */

import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { type DomainError, refusedBy } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Message, msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { isPastRetention } from '../queries/removals.ts';

type Registers = Pick<Store, 'registers' | 'siteUpgrades' | 'siteRetentions'>;

const most = 5;

/** What the store knows against a way back, before a workflow is asked. */
export const refused = (code: string, message: Message): DomainError =>
  refusedBy('upgrade.refused', code, message);

/** @throws DomainError `upgrade.refused` naming the sites that have got another version since. */
const refuseNewer = async (
  { registers }: Registers,
  scope: Scope,
  { release }: UpgradeRecord,
  sites: readonly SiteUpgrade[],
): Promise<void> => {
  const found = await Promise.all(
    sites.map(async ({ site, to }) => {
      const { installed = [] } = (await registers.get(scope, 'sites', site)) ?? {};
      const version = installed.find(({ product }) => product === release.product)?.version;
      return version === undefined || version === to ? [] : [`${site} ${version}`];
    }),
  );
  const newer = found.flat();
  if (newer.length === 0) return;
  const named = `${newer.slice(0, most).join(', ')}${newer.length > most ? ` (+${newer.length - most})` : ''}`;
  const message = msg('upgrade.newerInstalled', { sites: named, version: release.version });
  throw refused('site.newer', message);
};

/** @throws DomainError `upgrade.refused` naming the first site that no longer has what its rollback needs */
const refuseExpired = async (store: Registers, sites: readonly SiteUpgrade[]): Promise<void> => {
  for (const record of sites)
    if (await isPastRetention(store, record))
      throw refused(
        'site.pastRetention',
        msg('upgrade.pastRetention', { upgrade: record.upgrade, site: record.site }),
      );
};

/** @throws DomainError `upgrade.refused` naming the upgrade that is at work there */
export const refuseBusyAt = async (
  { siteUpgrades }: Pick<Store, 'siteUpgrades'>,
  record: SiteUpgrade,
): Promise<void> => {
  const other = await siteUpgrades.claim(record);
  if (other !== undefined)
    throw refused('site.busy', msg('site.busy', { upgrade: other, site: record.site }));
};

/** Of one site, where nobody else may be at work, either. */
export const refuseNewerAt = async (
  store: Registers,
  scope: Scope,
  run: UpgradeRecord,
  record: SiteUpgrade,
): Promise<void> => {
  if (record.outcome !== 'done') return;
  await refuseExpired(store, [record]);
  await refuseNewer(store, scope, run, [record]);
  await refuseBusyAt(store, record);
};

/** Sites that have the new version by this upgrade, of one wave or of all. */
const upgradedIn = (
  { siteUpgrades }: Registers,
  scope: Scope,
  { no }: UpgradeRecord,
  wave: number | undefined,
): Promise<SiteUpgrade[]> =>
  everyItem((page) =>
    siteUpgrades.list(scope, no, { ...page, state: 'done', ...(wave === undefined ? {} : { wave }) }),
  );

/** Of one wave, or of all; answers the sites that have the new version. */
export const refuseNewerIn = async (
  store: Registers,
  scope: Scope,
  run: UpgradeRecord,
  wave: number | undefined,
): Promise<SiteUpgrade[]> => {
  const sites = await upgradedIn(store, scope, run, wave);
  await refuseExpired(store, sites);
  await refuseNewer(store, scope, run, sites);
  return sites;
};
