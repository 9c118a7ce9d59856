import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../../../store.ts';
import { siteHealth } from '../../monitor/queries/figures.ts';
import type { SiteMonitoring } from '../rules/judge.ts';

export const monitoringOf = async (
  store: Store,
  scope: Scope,
  site: string,
  period: { from: number; to: number },
): Promise<SiteMonitoring> => {
  const { maintenanceMs, ...seen } = await siteHealth(store, scope, site, period, period.to);
  return { ...seen, periodMs: period.to - period.from - maintenanceMs };
};
