/** The shipped plans, adapted to the tour's sites. Of each kind, one run waits for the visitor and one is finished. */
import { demoPlan } from '@perennial/legacy-erp/demo/plan';
import { parse, stringify } from 'yaml';
import { planFor } from '../demo/plan-for.ts';

export type Variant = 'waiting' | 'finished';

export const migrationSites = { waiting: 'acme-shanghai', finished: 'acme-suzhou' } as const;
const upgradeSites = { waiting: ['demo-1', 'demo-2'], finished: ['demo-3', 'demo-4'] } as const;

/** The new release miscounts its stock. */
export const faultySite = upgradeSites.waiting[1];

export const migrationSecret = (site: string, database: string): string =>
  `${site.toUpperCase().replaceAll('-', '_')}_${database}`;

export const migrationPlan = async (variant: Variant): Promise<string> => {
  const site = migrationSites[variant];
  const { text } = await demoPlan('postgres');
  const withSecrets = text.replaceAll(
    /env:DEMO_ERP_(\w+)/g,
    (_, database) => `secret:${migrationSecret(site, database)}`,
  );
  return stringify({ ...parse(withSecrets), site });
};

export const upgradePlan = async (variant: Variant): Promise<string> =>
  stringify({
    ...parse(await planFor(upgradeSites[variant])),
    reason: '启用批次效期和货位管理 Lot expiry and shelf locations',
    impact: '每个站点约一分钟不能记账 No bookings for about a minute per site',
  });
