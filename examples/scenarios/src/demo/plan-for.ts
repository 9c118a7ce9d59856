import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { parse, stringify } from 'yaml';
import { planText } from '../plan.ts';

/** For fewer than four sites its second wave would leave none for the third. */
const shortened = (plan: UpgradePlan): UpgradePlan => {
  const { sites = [] } = plan.select;
  return { ...plan, waves: plan.waves.filter((_, i) => sites.length >= 4 || i !== 1) };
};

/** The shipped plan, for as many sites as there are. */
export const planFor = async (sites: readonly string[], adapt = shortened): Promise<string> => {
  const plan: UpgradePlan = parse(await planText());
  return stringify(adapt({ ...plan, select: { sites: [...sites] } }));
};
