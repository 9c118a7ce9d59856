import type { UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';
import { labels } from '@perennial/messages/labels';
import { useQuery } from '@tanstack/react-query';
import { useLocale, useLocalized } from '../../../i18n/hooks.ts';
import { upgradePlanQuery, upgradeQuery } from './queries.ts';

const prefix = 'upgradeStep.';

/** The titles of the built-in checks, and those that an upgrade's plan gives its steps and checks, by id. */
export const useTitles = (no: string): ReadonlyMap<string, string> => {
  const localized = useLocalized();
  const builtIn = Object.entries(labels[useLocale()]).filter(([code]) => code.startsWith(`${prefix}site.`));
  const { data: run } = useQuery(upgradeQuery(no));
  // The API types a stored plan as plain JSON. It was validated when it was stored.
  const {
    recipe,
    checks = [],
    regression = [],
    invariants = [],
  }: Partial<UpgradePlan> = useQuery({ ...upgradePlanQuery(no), enabled: run !== undefined && !run.isPart })
    .data?.plan ?? {};
  const all = [...(recipe ? Object.values(recipe).flat() : []), ...checks, ...regression, ...invariants];
  const titles = new Map<string, string>(builtIn.map(([code, name]) => [code.slice(prefix.length), name]));
  for (const { id, title } of all) if (title) titles.set(id, localized(title));
  return titles;
};
