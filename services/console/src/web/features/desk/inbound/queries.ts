import type { InboundMessage } from '@perennial/client/client';
import { queryOptions } from '@tanstack/react-query';
import { api, background } from '../../../api/client.ts';
import { usePagedList } from '../../../api/paging.ts';

export const inboundKey = ['inbound'];

const polled = (refetchInterval: number) => ({ refetchInterval, staleTime: 0 });

export const summaryQuery = queryOptions({
  queryKey: [...inboundKey, 'summary'],
  queryFn: ({ signal }) => api.get('/v1/inbound-summary', { signal, headers: background }),
  ...polled(20_000),
});

export const useInboundMessages = (outcome?: InboundMessage['outcome']) =>
  usePagedList({
    queryKey: [...inboundKey, 'list', outcome],
    fetchPage: (position, signal) =>
      api.get('/v1/inbound', {
        signal,
        headers: background,
        query: { ...(outcome && { outcome }), ...position },
      }),
    ...polled(10_000),
  });

export const messageQuery = (id: string) =>
  queryOptions({
    queryKey: [...inboundKey, 'message', id],
    queryFn: ({ signal }) => api.get('/v1/inbound/{id}', { signal, params: { id } }),
  });

export const callsQuery = (live: boolean) =>
  queryOptions({
    queryKey: [...inboundKey, 'calls', live],
    queryFn: ({ signal }) =>
      api.get('/v1/calls', { signal, headers: background, query: { live: String(live) } }),
    ...polled(live ? 2_000 : 10_000),
  });

export const sendersQuery = queryOptions({
  queryKey: [...inboundKey, 'senders'],
  queryFn: ({ signal }) => api.get('/v1/senders', { signal }),
});
