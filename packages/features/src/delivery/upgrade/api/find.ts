import { type UpgradeRefusal, upgradeRefusals } from '@perennial/domain/delivery/upgrade/run/refusals/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { DomainError, notFound, refusedBy } from '@perennial/domain/errors';
import { readsAnySite } from '@perennial/domain/platform/access/site-contact';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { IntakeDeps, UpgradeDeps } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { readUpgrade, type ShownUpgrade } from '../queries/own-part.ts';

export const tag = 'Upgrades';

/** @throws DomainError `notFound` when absent or another's. */
export const findUpgrade = async (
  { upgrades }: Pick<Store, 'upgrades'>,
  scope: Scope,
  no: string,
): Promise<UpgradeRecord> => {
  const record = await upgrades.get(scope, no);
  if (!record) throw notFound(msg('upgrade.notFound', { no }));
  return record;
};

/** Also finds a customer's part of an upgrade that has other customers. */
export const findShownUpgrade = async (store: Store, scope: Scope, no: string): Promise<ShownUpgrade> => {
  const record = await readUpgrade(store, scope, no);
  if (!record) throw notFound(msg('upgrade.notFound', { no }));
  return record;
};

/** A customer finds its own sites, also of upgrades that concern others. @throws DomainError `notFound` */
export const findSite = async (
  { siteUpgrades }: Pick<Store, 'siteUpgrades'>,
  scope: Scope,
  no: string,
  site: string,
): Promise<SiteUpgrade> => {
  const record = await siteUpgrades.get(scope, no, site);
  if (!record || !readsAnySite(scope, [site])) throw notFound(msg('upgrade.siteNotFound', { no, site }));
  return record;
};

export const ruleError = (refusal: UpgradeRefusal): DomainError =>
  refusedBy('upgrade.refused', refusal, upgradeRefusals[refusal]);

export const upgradeDeps = ({ upgrades }: IntakeDeps): UpgradeDeps => {
  if (!upgrades) throw new DomainError('flow.unavailable', msg('upgrade.notConfigured'));
  return upgrades;
};
