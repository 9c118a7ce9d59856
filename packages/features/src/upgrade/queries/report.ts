import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { type Reader, reportedCoverage } from '@perennial/domain/survey/text';
import { approvalsOf, type UpgradeReport, upgradeReport } from '@perennial/domain/upgrade/report/report';
import { msg } from '@perennial/messages/message';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../store.ts';
import { withRemovals } from './removals.ts';

const sitesAtOnce = 10;

/** @throws DomainError `notFound` for an upgrade outside the scope. */
export const loadUpgradeReport = async (
  store: Store,
  scope: Scope,
  no: string,
  reader: Reader = 'customer',
): Promise<UpgradeReport> => {
  const record = await store.upgrades.get(scope, no);
  if (!record) throw notFound(msg('upgrade.notFound', { no }));
  const stored = await everyItem((page) => store.siteUpgrades.list(scope, no, page));
  const sites = await inParallel(stored, sitesAtOnce, (site) => withRemovals(store, site));
  const [signed, warnings] = await Promise.all([
    Promise.all(approvalsOf(record, sites).map((one) => store.approvals.get(scope, one.no))),
    store.upgrades.warnings(record),
  ]);
  const report = upgradeReport(
    record,
    sites,
    signed.flatMap((one) => one ?? []),
    warnings,
  );
  const reported = await inParallel(report.reported, sitesAtOnce, async (one) => {
    const fixed = await store.siteUpgrades.coverage.get({
      tenant: scope.tenant,
      upgrade: no,
      site: one.site,
    });
    return fixed ? { ...one, coverage: reportedCoverage(fixed.list, reader) } : one;
  });
  return { ...report, reported };
};
