/** Acme's mapping and dashboards, and their monthly reports. Every figure is the result of a query of the demo ERP. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { openStore } from '@perennial/features/open-store';
import { changeDashboard, createDashboard } from '@perennial/features/prevention/bi/actions/dashboards';
import { saveReport } from '@perennial/features/prevention/bi/actions/deliver';
import { queryMetrics } from '@perennial/features/prevention/bi/actions/query';
import { saveMapping } from '@perennial/features/prevention/bi/actions/save-mapping';
import { readMapping } from '@perennial/features/prevention/bi/rules/mapping';
import { parse } from 'yaml';
import { rootOf } from '../../here.ts';
import { type DemoErp, demoErp, erpSites, stopDemoErp } from '../erp.ts';
import { type Past, withPast, type YearSeed } from './past.ts';

const reason = 'the demo of dashboards';
const secretOf = (site: string): string => `${site.toUpperCase().replaceAll('-', '_')}_ERP`;

const dashboards = [
  { day: 18, template: 'quality', site: 'acme-shanghai', name: '质量月报 Quality review' },
  { day: 52, template: 'warehouse', site: 'acme-suzhou', name: '苏州仓库 Suzhou stock' },
] as const;

/** A repeat adds only what is missing. */
const seed = async (past: Past, { runQueries }: DemoErp): Promise<void> => {
  const { store, contract } = past;
  const scope: Scope = { ...past.scope, actor: { id: 'wu-tao', kind: 'person', role: 'engineer' } };
  const deps = { store, now: past.now, runQueries };
  for (const id of erpSites) {
    const site = await store.registers.get(scope, 'sites', id);
    if (site && !site.readOnlyConnection)
      await store.registers.put(
        scope,
        'sites',
        [{ ...site, readOnlyConnection: `secret:${secretOf(id)}` }],
        reason,
      );
  }
  const read = readMapping(
    parse(readFileSync(join(rootOf(), 'packages/cli/examples/metric-mapping.yaml'), 'utf8')),
  );
  if ('faults' in read) throw new Error(`metric-mapping.yaml: ${JSON.stringify(read.faults)}`);
  if (!(await store.metricMappings.get(scope, 'erp')))
    await saveMapping(deps, scope, { id: 'erp', file: read.file }, { reason });
  for (const [i, { day: first, ...given }] of dashboards.entries()) {
    const key = `demo/${contract.id}/${given.template}`;
    if (
      (await store.dashboards.list(scope, { key })).items.some(({ rev, archivedAt }) => rev > 1 || archivedAt)
    )
      continue;
    const body = { ...given, period: 'last-12-months', filters: {}, sharing: 'everyone' } as const;
    const dashboard = await past.on(first, () => createDashboard(deps, scope, body, key));
    if (!dashboard) continue;
    const to = ['ma-li', 'wang-fang'];
    // Only the first has a history, which keeps the start short.
    for (let day = first; i === 0 && day < 365; day++)
      await past.on(day, async (at) => {
        if (!dateAt(contract.timeZone, at).endsWith('-01')) return;
        const results = await queryMetrics(deps, scope, dashboard, dashboard.charts);
        await saveReport(deps, scope, dashboard, results, {
          key: `${key}/${day}`,
          dashboard: dashboard.no,
          to,
          deliveredAt: at,
        });
      });
    const delivery = { every: 'month' as const, day: 1, hour: 10, to };
    // The recipients got their roles after the history ended.
    await past.at(Date.now(), () =>
      changeDashboard(deps, scope, dashboard, { delivery, readers: ['wang-fang'] }),
    );
  }
};

/** The longest that a start waits for PostgreSQL's download. */
const patienceMs = 15_000;

/** Does nothing if the stack's demo ERP is late or fails: `connectDemoErp` then catches up, or reports why it cannot. */
export const seedDashboardsFrom =
  (starting: () => Promise<DemoErp | undefined>): YearSeed =>
  async (past) => {
    const late = wait(patienceMs, undefined, { ref: false });
    const erp = await Promise.race([starting().catch(() => undefined), late]);
    if (erp) await seed(past, erp);
  };

/** Runs a demo ERP of its own for the time of the seed. */
export const seedDashboards: YearSeed = async (past) => {
  try {
    const erp = await demoErp();
    if (erp) await seed(past, erp);
  } finally {
    await stopDemoErp();
  }
};

/** Gives the worker the databases' addresses, which change at each start. */
export const connectDemoErp = async (uri: string, masterKey: Uint8Array, erp: DemoErp): Promise<void> => {
  const store = openStore({ uri, masterKey });
  try {
    await withPast({ uri, contract: 'acme-service', until: Date.now() }, async (past) => {
      for (const [site, value] of Object.entries(erp.urls))
        await store.secrets.put(past.scope, { name: secretOf(site), value, reason });
      await seed(past, erp);
    });
  } finally {
    await store.close();
  }
};
