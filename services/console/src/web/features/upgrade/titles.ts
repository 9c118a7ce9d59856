import type { UpgradePlan } from '@perennial/domain/upgrade/plan/rules';
import { deliveryMessages } from '@perennial/messages/delivery';
import { useQuery } from '@tanstack/react-query';
import { useLocalized, useMessages } from '../../i18n/hooks.ts';
import { upgradePlanQuery } from './queries.ts';

const builtInChecks = [
  'site.data',
  'site.requirements',
  'site.loss',
  'site.copy',
  'site.writers',
  'site.writersReleased',
  'site.identity',
  'site.survey',
  'site.staging',
  'site.artefacts',
  'site.version',
  'site.tickets',
  'site.test',
  'site.syntax',
  'site.prerequisites',
  'site.tables',
  'site.agent',
  'site.characterSet',
] as const;

/** The titles that an upgrade's plan gives its steps and checks, by id. */
export const useTitles = (no: string): ReadonlyMap<string, string> => {
  const localized = useLocalized();
  const d = useMessages(deliveryMessages);
  // The API types a stored plan as plain JSON. It was validated when it was stored.
  const {
    recipe,
    checks = [],
    regression = [],
    invariants = [],
  }: Partial<UpgradePlan> = useQuery(upgradePlanQuery(no)).data?.plan ?? {};
  const all = [...(recipe ? Object.values(recipe).flat() : []), ...checks, ...regression, ...invariants];
  const titles = new Map<string, string>(builtInChecks.map((id) => [id, d(id)]));
  for (const { id, title } of all) if (title) titles.set(id, localized(title));
  return titles;
};
