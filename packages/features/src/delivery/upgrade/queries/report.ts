import { type Reader, reportedCoverage } from '@perennial/domain/delivery/site-survey/text';
import { manualResults } from '@perennial/domain/delivery/upgrade/manual/reports';
import {
  approvalsOf,
  type ReportedSite,
  type UpgradeReport,
  upgradeReport,
} from '@perennial/domain/delivery/upgrade/report/report';
import {
  dataCheck,
  hasReports,
  type SiteUpgrade,
  versionCheck,
} from '@perennial/domain/delivery/upgrade/site/rules';
import { notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { inParallel } from '@perennial/service-kit/in-parallel';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';
import { planOfSite } from '../tasks/view.ts';
import { withHistory } from './history.ts';
import { withRemovals } from './removals.ts';

const sitesAtOnce = 10;

const withManualResults = async (
  store: Store,
  record: SiteUpgrade | undefined,
  site: ReportedSite,
): Promise<ReportedSite> => {
  // A retry clears the steps, but the reports of earlier attempts still count.
  if (!record || !(hasReports(record) || record.task || record.correctable)) return site;
  const reported = record.steps.filter((step) => step.reported);
  const manual = {
    // Without a connection, the warnings of these two say that nothing was measured.
    measured: record.steps.filter(
      (step) => !step.reported && !([dataCheck, 'site.loss'].includes(step.id) && step.warning),
    ).length,
    reported: reported.length,
    isVersionReported: reported.some(({ id }) => id === versionCheck),
    results: manualResults(await planOfSite(store, record), await store.siteUpgrades.evidence(record)),
  };
  return { ...site, manual };
};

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
  const records = new Map(sites.map((one) => [one.site, one]));
  const withManual = (one: ReportedSite): Promise<ReportedSite> =>
    withManualResults(store, records.get(one.site), one);
  const withPast = async (one: ReportedSite): Promise<ReportedSite> => {
    const own = records.get(one.site);
    return own ? withHistory(store, own, one) : one;
  };
  const reported = await inParallel(report.reported, sitesAtOnce, async (one) => {
    const of = { tenant: scope.tenant, upgrade: no, site: one.site };
    const fixed = await store.siteUpgrades.coverage.get(of);
    const whole = await withManual(await withPast(one));
    return fixed ? { ...whole, coverage: reportedCoverage(fixed.list, reader) } : whole;
  });
  const { rehearsal } = report;
  if (!rehearsal) return { ...report, reported };
  // Notes and rows from another customer's staging site are not for this report's readers.
  const isForeign = reader === 'customer' && rehearsal.customer !== record.customer;
  const rehearsed = await withManual(
    isForeign ? { ...rehearsal, siteName: undefined } : await withPast(rehearsal),
  );
  if (report.staging && isForeign) delete report.staging.siteName;
  if (report.staging?.comparison && !isForeign)
    report.staging.comparison = (await withPast(report.staging)).comparison;
  if (report.staging && rehearsed.attempts)
    report.staging.attempts = rehearsed.attempts.splice(
      rehearsed.attempts.findLastIndex(({ cause }) => cause === 'rehearsed') + 1,
    );
  if (rehearsed.manual && isForeign) rehearsed.manual.results = [];
  return { ...report, reported, rehearsal: rehearsed };
};
