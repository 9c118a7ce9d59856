/** URL search parameters of the administration page. */
import { textIn } from '../../parts/search.ts';

export const adminTabs = [
  'people',
  'import',
  'keys',
  'webhooks',
  'deliveries',
  'calendars',
  'audit',
  'system',
] as const;
export type AdminTab = (typeof adminTabs)[number];

export type AdminSearch = {
  tab?: AdminTab;
  state?: string;
  ticket?: string;
  webhook?: string;
  stream?: string;
  actor?: string;
  action?: string;
  /** YYYY-MM-DD: events of this day and later. */
  since?: string;
  cursor?: string;
};

export const adminSearch = ({
  tab,
  state,
  ticket,
  webhook,
  stream,
  actor,
  action,
  since,
  cursor,
}: Record<string, unknown>): AdminSearch => {
  const known = adminTabs.find((one) => one === tab);
  return {
    ...(known ? { tab: known } : {}),
    ...textIn({ state, ticket, webhook, stream, actor, action, since, cursor }),
  };
};
