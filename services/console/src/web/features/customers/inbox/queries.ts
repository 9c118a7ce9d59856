import type { InboxView } from '@perennial/features/customers/inbox/rules';
import { useQuery } from '@tanstack/react-query';
import { api, background } from '../../../api/client.ts';
import { useLocale } from '../../../i18n/hooks.ts';

export const inboxKey = ['inbox'];
export const firstItems = 100;

type Filter = {
  view?: InboxView;
  customer?: string;
  site?: string;
  owner?: string;
  days?: number;
  limit?: number;
};

/** Polls without extending the session. The locale is in the key because the server translates the titles. */
export const useInbox = (query: Filter, refetchInterval = 5_000) =>
  useQuery({
    queryKey: [...inboxKey, useLocale(), query],
    queryFn: ({ signal }) => api.get('/v1/inbox', { query, signal, headers: background }),
    staleTime: 0,
    refetchInterval,
  });
