/** Saves a dashboard's figures as a report, and sends it to the people who may see it. */
import { type Job, type JobProgress, jobDone } from '@perennial/domain/platform/background/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { dataCsv } from '@perennial/domain/text/csv';
import { notify } from '@perennial/store/platform/notification/notify';
import { type BiText, biMessages, chartTitle, figureNotes, filtersText, valueText } from '../messages.ts';
import { resultCells, resultRows } from '../rules/table.ts';
import { nextDelivery } from '../rules/timetable.ts';
import {
  type Audience,
  biLimits,
  type Chart,
  type Dashboard,
  type DashboardReport,
  meetsTarget,
  metricOf,
  type Results,
  type View,
} from '../rules.ts';
import { viewersOf } from './dashboards.ts';
import { findSite, type QueryDeps, queryMetrics } from './query.ts';

export type DeliveryDeps = QueryDeps & { consoleUrl: string };

type Subject = View & Audience & { name: string; charts: Chart[] };
type Extra = Pick<DashboardReport, 'key' | 'dashboard' | 'to' | 'deliveredAt'>;

/** One group more than a report shows is kept, by which it is known that there were more. */
export const saveReport = async (
  { store, now }: Omit<QueryDeps, 'runQueries'>,
  scope: Scope,
  of: Subject,
  results: Results,
  extra: Extra,
): Promise<DashboardReport> => {
  const { customer, owner, side, sharing, name, filters, charts } = of;
  const site = await findSite(store, scope, of.site);
  const figures = results.figures.map(({ cause: _, groups, ...figure }) => ({
    ...figure,
    groups: groups.slice(0, biLimits.reportGroups + 1),
  }));
  return store.dashboardReports.create(
    scope,
    {
      customer,
      owner,
      side,
      sharing,
      name,
      filters,
      charts,
      ...extra,
      results: { ...results, figures },
      siteName: site.name,
      timeZone: site.timeZone,
      openedAt: now(),
    },
    'saved',
  );
};

const linesOf = (t: BiText, { charts, results }: DashboardReport): string[] =>
  results.figures.map((figure, i) => {
    const { metric, value, target, filters } = figure;
    const title = [chartTitle(t, { metric, by: 'month', title: charts[i]?.title }), filtersText(t, filters)]
      .filter(Boolean)
      .join(' · ');
    const notes = [
      ...(meetsTarget(metric, value, target) === false ? [t('missed')] : []),
      ...figureNotes(t, figure),
    ];
    return [`- ${title}: ${valueText(t, metricOf(metric).unit, value)}`, ...notes].join(' · ');
  });

const isUnreachable = ({ figures }: Results): boolean =>
  figures.some(({ state }) => state === 'failed' || state === 'timeout');

/**
 * A repeat with the same key sends nothing twice. Returns undefined if nobody may see the dashboard any more, or if
 * `wait` is set and the ERP did not answer.
 */
export const sendDashboard = async (
  deps: DeliveryDeps,
  scope: Scope,
  dashboard: Dashboard,
  key: string,
  wait = false,
): Promise<DashboardReport | undefined> => {
  const { store, now, consoleUrl } = deps;
  const { tenant, customer, no, delivery } = dashboard;
  const viewers = (await viewersOf(store, scope, dashboard)).filter(({ id }) => delivery?.to.includes(id));
  if (viewers.length === 0) return undefined;
  let [report] = (await store.dashboardReports.list(scope, { key })).items;
  if (!report) {
    // As the customer, so that a site which has gone to another one is not found.
    const results = await queryMetrics(deps, { ...scope, customer }, dashboard, dashboard.charts);
    if (wait && isUnreachable(results)) return undefined;
    const counts =
      viewers.some((one) => one.customer !== undefined) &&
      results.figures.some(({ state }) => state === 'ok');
    const extra = {
      key,
      dashboard: no,
      to: viewers.map(({ id }) => id),
      ...(counts && { deliveredAt: now() }),
    };
    report = await saveReport(deps, scope, dashboard, results, extra);
  }
  const sent = report;
  const { name, siteName: site, results } = sent;
  const totals = new Map(resultRows(results, 'total').map((row) => [`${row.metric} ${row.filters}`, row]));
  const csv = dataCsv(resultCells([...totals.values()]));
  const file = { name: `${sent.no}.csv`, type: 'text/csv' };
  const { sha256, bytes } = await store.attachments.put(
    { ...scope, customer },
    { ...file, bytes: new TextEncoder().encode(csv) },
  );
  await store.deliveries.queue(
    notify({
      id: `dashboard/${tenant}/${sent.no}`,
      tenant,
      customer,
      event: 'dashboard',
      about: sent.no,
      now: now(),
      to: viewers,
      text: ({ locale }) => {
        const t = biMessages(locale);
        const link = t('mail.link', { url: `${consoleUrl}/dashboards/reports/${sent.no}` });
        return {
          subject: t('mail.subject', { name, site, from: results.from, to: results.to }),
          text: `${[...new Set(linesOf(t, sent))].join('\n')}\n\n${link}`,
          attachments: [{ ...file, sha256, bytes }],
        };
      },
    }),
  );
  return sent;
};

const retryMs = 15 * 60_000;
/** After this, the report is sent with the figures that there are, and says which are missing. */
const patienceMs = 6 * 3_600_000;
const never = Number.MAX_SAFE_INTEGER;

/** A dashboard's job. Deliveries that were missed during an outage become one. */
export const deliverIfDue = async (deps: DeliveryDeps, job: Job): Promise<JobProgress> => {
  const { store, now } = deps;
  const scope: Scope = { tenant: job.tenant, actor: systemActor, requestId: job.id };
  const sleepUntil = (at: number) => store.jobs.setDue('dashboard-delivery', job, at);
  await sleepUntil(now() + retryMs);
  const dashboard = await store.dashboards.get(scope, job.id);
  if (!dashboard) return jobDone;
  const site = await store.registers.get(scope, 'sites', dashboard.site);
  // A site that has gone to another customer is no longer this dashboard's.
  const due = site?.customer === dashboard.customer ? (dashboard.delivery?.nextAt ?? never) : never;
  if (!site || due > now()) {
    await sleepUntil(due);
    // A change since the read may have been overwritten by that.
    if ((await store.dashboards.get(scope, job.id))?.rev !== dashboard.rev) await sleepUntil(0);
    return jobDone;
  }
  const wait = now() - due < patienceMs;
  const sent = await sendDashboard(deps, scope, dashboard, `${dashboard.no}/${due}`, wait);
  if (!sent && wait) return jobDone;
  await store.dashboards.update(scope, job.id, (old) => {
    if (old.delivery?.nextAt !== due) return undefined;
    const delivery = { ...old.delivery, nextAt: nextDelivery(old.delivery, site.timeZone, now()) };
    return { record: { ...old, delivery }, action: sent ? 'sent' : 'skipped' };
  });
  return jobDone;
};
