import type { Plan } from '@perennial/domain/delivery/migration/plan/rules';
import { useQuery } from '@tanstack/react-query';
import { useLocalized } from '../../../i18n/hooks.ts';
import { planQuery } from './queries.ts';

/** The title that the plan gives a failed invariant. Other findings have none. */
export const useFindingTitle = (no: string): ((finding?: string) => string | undefined) => {
  const localized = useLocalized();
  // The API types a stored plan as plain JSON. It was validated when it was stored.
  const { verify }: Partial<Plan> = useQuery(planQuery(no)).data?.plan ?? {};
  return (finding) => {
    const invariant = verify?.invariants?.find(({ id }) => `L3.${id}` === finding);
    return invariant && localized(invariant.title);
  };
};
