import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { selectSites } from '@perennial/domain/delivery/upgrade/plan/select';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import { hooks } from '../../../registry/hooks.ts';
import type { Store } from '../../../store.ts';

/** The plan of a product without requirements keeps its hash. */
export const withRequirements = async (
  store: Store,
  scope: Scope,
  plan: UpgradePlan,
): Promise<UpgradePlan> => {
  const sites = await everyItem((page) => store.registers.list(scope, 'sites', page));
  const selected = selectSites(
    plan.select,
    plan.release,
    sites.map(({ id, customer, ring, staging = false, installed = [] }) => ({
      id,
      customer,
      ring,
      staging,
      installed,
    })),
  );
  const customers = [...new Set(selected.map(({ customer }) => customer))];
  const found = await Promise.all(
    hooks.map((one) => one.requirementsOf?.(store, scope, plan.release.product, customers) ?? []),
  );
  const requirements = found.flat();
  return requirements.length === 0 ? plan : { ...plan, requirements };
};
