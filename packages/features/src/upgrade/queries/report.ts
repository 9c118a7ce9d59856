import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { approvalsOf, type UpgradeReport, upgradeReport } from '@perennial/domain/upgrade/report/report';
import { msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../store.ts';

/** @throws DomainError `notFound` for an upgrade outside the scope. */
export const loadUpgradeReport = async (store: Store, scope: Scope, no: string): Promise<UpgradeReport> => {
  const record = await store.upgrades.get(scope, no);
  if (!record) throw notFound(msg('upgrade.notFound', { no }));
  const sites = await everyItem((page) => store.siteUpgrades.list(scope, no, page));
  const [signed, warnings] = await Promise.all([
    Promise.all(approvalsOf(record, sites).map((one) => store.approvals.get(scope, one.no))),
    store.upgrades.warnings(record),
  ]);
  return upgradeReport(
    record,
    sites,
    signed.flatMap((one) => one ?? []),
    warnings,
  );
};
