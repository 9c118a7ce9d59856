import { biPages } from '@perennial/features/prevention/bi/messages';
import { useQuery } from '@tanstack/react-query';
import { useMessages } from '../../../i18n/hooks.ts';
import type { Field } from '../../../parts/form/fields.ts';
import { sitesQuery } from './queries.ts';

export const useSiteField = (): Field => {
  const s = useMessages(biPages);
  const sites = useQuery(sitesQuery).data?.items ?? [];
  const choices = sites
    .filter(({ connected }) => connected)
    .map(({ id, name }) => ({ value: id, label: name }));
  return { kind: 'pick', name: 'site', label: s('trySite'), optional: true, choices };
};
