/** Runs a checklist at one site. */

import { noConnection, notSigned } from '@perennial/connectors/gateway/check';
import { siteVersions } from '@perennial/domain/delivery/fleet/versions';
import { builtInOf, noJobHistory, slowQueries } from '@perennial/domain/prevention/probe/built-in-queries';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { everyItem } from '@perennial/store/every-item';
import { collectAt, type ProbingDeps } from '../../capacity/actions/collect.ts';
import { kindOf } from '../../capacity/rules.ts';
import { runInDialect } from '../../product/actions/dialect.ts';
import { productOfSite } from '../../product/queries/of-site.ts';
import { checklistWith } from '../../product/rules/defaults.ts';
import { backupHealth } from '../../protection/queries/figures.ts';
import { checkIdOf } from '../checks.ts';
import { probeOf } from '../rules/checklist.ts';
import {
  inconclusive,
  judgeAvailability,
  judgeBackupAge,
  judgeCapacity,
  judgeProbe,
  judgeResponseTime,
  judgeTableGrowth,
  judgeVersions,
  type Verdict,
} from '../rules/judge.ts';
import { judgeSlowQueries } from '../rules/slow-queries.ts';
import type { ChecklistItem, HealthCheck, ItemResult, SiteResult } from '../rules.ts';
import { monitoringOf } from './evidence.ts';

/** Missing set-up is reported as a note, which every language can show, in place of the probe's English error. */
const withSetupNote = (verdict: Verdict): Verdict => {
  if (verdict.outcome !== 'inconclusive') return verdict;
  for (const [note, text] of [
    ['noConnection', noConnection],
    ['notSigned', notSigned],
    ['noJobHistory', noJobHistory],
  ] as const) {
    const evidence = verdict.evidence.filter((line) => !line.includes(text));
    if (evidence.length < verdict.evidence.length) return { ...verdict, note, evidence };
  }
  return verdict;
};

export const checkSite = async (
  deps: ProbingDeps,
  scope: Scope,
  check: HealthCheck,
  id: string,
): Promise<SiteResult> => {
  const { store, now } = deps;
  const { contract, customer } = check;
  const site = await store.registers.get(scope, 'sites', id);
  const product = await productOfSite(store, scope, site);
  const checklist = checklistWith(check.checklist, product);
  if (site?.customer !== customer) {
    const items = checklist.map((item) => ({ id: item.id, name: item.name, ...inconclusive('noValue') }));
    return { site: id, name: id, checkedAt: now(), items };
  }
  await collectAt(deps, scope, site, {
    withDefault: checklist.some(({ resource }) => resource === 'database'),
    again: true,
  });
  const [monitoring, series, earlier, plan] = await Promise.all([
    monitoringOf(store, scope, id, { from: check.from, to: check.openedAt }),
    store.capacitySeries.list(scope, { site: id }),
    store.healthChecks.list(scope, { contract, limit: 20 }),
    store.healthCheckPlans.get(scope, contract),
  ]);
  const before = earlier.items
    .filter(({ no, state }) => no !== check.no && state !== 'rejected')
    .flatMap(({ results }) => results.find((one) => one.site === id)?.items ?? []);

  const judge = async (item: ChecklistItem): Promise<Verdict> => {
    switch (item.kind) {
      case 'availability':
        return judgeAvailability(item, monitoring);
      case 'response-time':
        return judgeResponseTime(item, monitoring);
      case 'capacity':
        return judgeCapacity(
          item,
          series.items.filter(({ resource }) => kindOf(resource) === item.resource),
          now(),
        );
      case 'backup-age':
        return judgeBackupAge(item, await backupHealth(store, scope, id), now());
      case 'version-drift': {
        const plans = await everyItem((page) =>
          store.registers.list(scope, 'version-plans', { ...page, where: { customer } }),
        );
        return judgeVersions(siteVersions(site, plans, now()));
      }
      default: {
        const probe = probeOf(item, site.url);
        if (!probe) return inconclusive('noHttps');
        const result = await runInDialect(deps, scope, site, {
          id: checkIdOf(plan?.id, item, product),
          probe,
        });
        if (builtInOf(probe) === slowQueries) {
          const counters = before.find((one) => one.id === item.id && one.counters)?.counters;
          return judgeSlowQueries(item, result, dateAt(check.timeZone, now()), counters);
        }
        return item.kind === 'table-growth'
          ? judgeTableGrowth(item, result, before.find((one) => one.id === item.id && one.sizes)?.sizes)
          : judgeProbe(item, result);
      }
    }
  };
  // One after the other, so that the customer's database gets one query at a time.
  const items: ItemResult[] = [];
  for (const item of checklist)
    items.push({ id: item.id, name: item.name, ...withSetupNote(await judge(item)) });
  return { site: id, name: site.name, checkedAt: now(), items };
};
