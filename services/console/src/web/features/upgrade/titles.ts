import type { UpgradePlan } from '@perennial/domain/upgrade/plan/rules';
import { useQuery } from '@tanstack/react-query';
import { useLocalized } from '../../i18n/hooks.ts';
import { upgradePlanQuery } from './queries.ts';

/** The titles that an upgrade's plan gives its steps and checks, by id. */
export const useTitles = (no: string): ReadonlyMap<string, string> => {
  const localized = useLocalized();
  // The API types a stored plan as plain JSON. It was validated when it was stored.
  const {
    recipe,
    checks = [],
    regression = [],
    invariants = [],
  }: Partial<UpgradePlan> = useQuery(upgradePlanQuery(no)).data?.plan ?? {};
  const all = [...(recipe ? Object.values(recipe).flat() : []), ...checks, ...regression, ...invariants];
  return new Map(all.flatMap(({ id, title }) => (title ? [[id, localized(title)]] : [])));
};
