/** Queries and commands of one ticket. */

import type { ClockExplanation, TicketDetail, TimelineEvent } from '@perennial/client/client';
import type { PostedCommand } from '@perennial/domain/desk/ticket/rules';
import { queryOptions, useMutation, useMutationState, useQueryClient } from '@tanstack/react-query';
import { api, background, postDynamicForm } from '../../../api/client.ts';
import { fetchAllPages } from '../../../api/paging.ts';
import { queries } from '../../../api/reporting.ts';
import { plansKey } from './plan/query.ts';

export type { ClockExplanation, TicketDetail, TimelineEvent };

const ticketKey = (no: string) => ['ticket', no] as const;

export const ticketQuery = (no: string) =>
  queryOptions({
    queryKey: [...ticketKey(no), 'record'],
    queryFn: ({ signal }) => api.get('/v1/tickets/{no}', { params: { no }, signal }),
  });

export const timelineQuery = (no: string) =>
  queryOptions({
    queryKey: [...ticketKey(no), 'timeline'],
    queryFn: ({ signal }) =>
      fetchAllPages((page) =>
        api.get('/v1/tickets/{no}/timeline', { params: { no }, query: { limit: 500, ...page }, signal }),
      ),
  });

/** A delivery is no event of the ticket, so the live updates do not announce it. */
export const deliveriesQuery = (no: string, updatedAt: string) =>
  queryOptions({
    queryKey: [...ticketKey(no), 'deliveries'],
    queryFn: ({ signal }) =>
      api.get('/v1/tickets/{no}/deliveries', { params: { no }, headers: background, signal }),
    // The newest event's messages are queued a moment after it.
    refetchInterval: ({ state }) =>
      state.data?.items.some((one) => one.state === 'sending') || Date.now() - Date.parse(updatedAt) < 6_000
        ? 2_000
        : false,
  });

/** Saving a draft is no event of the ticket, and usually happens while another window has the focus. */
export const replyDraftsQuery = (no: string) =>
  queryOptions({
    queryKey: [...ticketKey(no), 'reply-drafts'],
    queryFn: ({ signal }) =>
      api.get('/v1/tickets/{no}/reply-drafts', { params: { no }, headers: background, signal }),
    staleTime: 0,
    refetchInterval: 10_000,
  });

export const explanationQuery = (no: string, clock: string) =>
  queryOptions({
    queryKey: [...ticketKey(no), 'explanation', clock],
    queryFn: ({ signal }) =>
      api.get('/v1/tickets/{no}/explain', { params: { no }, query: { clock }, signal }),
  });

export const siteChangesQuery = ({ no, site }: TicketDetail) =>
  queryOptions({
    queryKey: ['site-changes', no, site],
    queryFn: ({ signal }) => api.get('/v1/tickets/{no}/site-changes', { params: { no }, signal }),
  });

export const tagsQuery = queryOptions({
  queryKey: ['ticket', 'tags'],
  queryFn: ({ signal }) => api.get('/v1/ticket-tags', { signal }).then(({ items }) => items),
});

/** A message on its way. `afterSeq` is the last event that was on the page when it was sent. */
type Outgoing = { text: string; isNote: boolean; at: string; afterSeq: number };

type Command = {
  command: PostedCommand | 'actions';
  body: object;
  key: string;
  ifMatch?: string;
  outgoing?: Outgoing;
};

export const useTicketCommand = (no: string) => {
  const client = useQueryClient();
  return useMutation({
    mutationKey: ticketKey(no),
    mutationFn: ({ command, body, key, ifMatch }: Command) =>
      postDynamicForm(`/v1/tickets/{no}/${command}`, { params: { no }, body, idempotencyKey: key, ifMatch }),
    onSettled: (_, error) => {
      void client.invalidateQueries({ queryKey: plansKey });
      const refetched = Promise.all([
        client.invalidateQueries({ queryKey: ['ticket'] }),
        client.invalidateQueries({ queryKey: queries.tickets.pathKey() }),
      ]);
      // A failure is shown at once, because the refetch may hang for the same reason.
      return error ? undefined : refetched;
    },
  });
};

export const useOutgoing = (no: string): Outgoing | undefined =>
  useMutationState({
    filters: { mutationKey: ticketKey(no), status: 'pending' },
    select: ({ state }) => (state.variables as Command).outgoing,
  }).find(Boolean);
