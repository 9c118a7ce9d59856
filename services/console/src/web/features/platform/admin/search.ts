/** URL search parameters of the administration page. */
import { textIn } from '../../../parts/search.ts';

export const adminTabs = [
  'people',
  'groups',
  'rotas',
  'calendars',
  'vendor',
  'customers',
  'sites',
  'modules',
  'interfaces',
  'channels',
  'import',
  'keys',
  'secrets',
  'webhooks',
  'deliveries',
  'synonyms',
  'retention',
  'audit',
  'system',
  'start',
] as const;
export type AdminTab = (typeof adminTabs)[number];

export type AdminSearch = {
  tab?: AdminTab;
  person?: string;
  state?: string;
  ticket?: string;
  webhook?: string;
  stream?: string;
  actor?: string;
  action?: string;
  /** YYYY-MM-DD: events of this day and later. */
  since?: string;
};

export const adminSearch = ({
  tab,
  person,
  state,
  ticket,
  webhook,
  stream,
  actor,
  action,
  since,
}: Record<string, unknown>): AdminSearch => {
  const known = adminTabs.find((one) => one === tab);
  return {
    ...(known ? { tab: known } : {}),
    ...textIn({ person, state, ticket, webhook, stream, actor, action, since }),
  };
};
