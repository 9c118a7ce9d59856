/** An upgrade and its sites as HTTP shows them. */

import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import type { SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import type { Urls } from '../../../api-deps.ts';
import { temporalLinks } from '../../../platform/codec/api/index.ts';
import { withLossView } from './loss.ts';

export const linksOf = ({ no, workflow }: UpgradeRecord, urls: Urls) => {
  const run = `${urls.self}/v1/upgrades/${no}`;
  return {
    self: run,
    progress: `${run}/progress`,
    sites: `${run}/sites`,
    report: `${run}/report`,
    ...temporalLinks(urls, workflow.id),
  };
};

export const upgradeView = (record: UpgradeRecord, urls: Urls) => ({
  ...record,
  links: linksOf(record, urls),
});

export const siteView = (record: SiteUpgrade, urls: Urls) => {
  const { workflow, upgrade, site } = record;
  const links = {
    self: `${urls.self}/v1/upgrades/${upgrade}/sites/${site}`,
    ...temporalLinks(urls, workflow.id),
  };
  return {
    ...record,
    heldRollback: withLossView(record.heldRollback),
    rollback: withLossView(record.rollback),
    links,
  };
};
