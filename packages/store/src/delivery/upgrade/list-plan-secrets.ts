/** Format 11: a probe gets only the secrets that its site lists, so the sites of signed upgrades list their plans'. */
import { siteRow } from '@perennial/domain/customers/register/schema';
import { copiedSite } from '@perennial/domain/delivery/upgrade/rehearsal/rules';
import { wasSigned } from '@perennial/domain/delivery/upgrade/run/was-signed';
import { vendorOf } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { importRows } from '../../customers/register/put.ts';
import { readPlan } from '../../platform/flow/plans.ts';
import { upgradePlans } from './plans.ts';

export const listPlanSecrets = async (context: StoreContext): Promise<void> => {
  const { rows } = context;
  for (const { tenant, record } of await rows.upgrades.find({ open: true }).toArray()) {
    const { no, planHash } = record;
    if (!wasSigned(record, planHash)) continue;
    const stored = await readPlan(upgradePlans(rows), tenant, planHash);
    const named = [
      ...JSON.stringify(stored?.plan ?? {}).matchAll(/\b(?:secret|env):([A-Z][A-Z0-9_]{0,62})\b/g),
    ];
    if (named.length === 0) continue;
    const sites = await rows.siteUpgrades.distinct('site', { tenant, upgrade: no });
    const id = { $in: sites.map((site) => copiedSite(site) ?? site) };
    for (const { row } of await rows.registers.find({ tenant, register: 'sites', id }).toArray()) {
      const site = siteRow.parse(row);
      if (site.target?.kind === 'agent') continue;
      const variables = site.target?.env ?? {};
      const unlisted = named.filter(([, key = '']) => !/^(secret|env):/.test(variables[key] ?? ''));
      const secrets = { ...Object.fromEntries(unlisted.map(([name, key]) => [key, name])), ...site.secrets };
      await importRows(context, undefined)(
        vendorOf({ tenant, requestId: 'set-up' }),
        'sites',
        [siteRow.parse({ ...site, secrets })],
        { reason: `Store format 11: the signed plan of ${no} uses these secrets` },
      );
    }
  }
};
