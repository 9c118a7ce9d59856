/** Live ticket updates, by server-sent events. */
import { type QueryKey, useQueryClient } from '@tanstack/react-query';
import { useSubscription } from '@trpc/tanstack-react-query';
import { useRef } from 'react';
import { readAgain } from '../../../api/refetch.ts';
import { type Answers, queries } from '../../../api/reporting.ts';

type Card = Answers['tickets']['list']['items'][number];

/**
 * Refetches `shown` once the stream is connected, because earlier changes are not replayed. `live` is false while
 * reconnecting.
 */
export const useTicketChanges = (shown: QueryKey, onChange: (ticket: Card) => void): { live: boolean } => {
  const client = useQueryClient();
  const { status } = useSubscription(
    queries.tickets.changes.subscriptionOptions(
      { fresh: true },
      { onStarted: () => void readAgain(client, shown), onData: ({ data }) => onChange(data) },
    ),
  );
  return { live: status === 'pending' };
};

/** The refetch interval of remaining times, which are shown in minutes. */
export const clockMs = 60_000;

/** Coalesces a burst of changes (e.g. after a contract update) into one refetch. */
const gatherMs = 250;

/** Refetches the ticket lists when a ticket changes. */
export const useLiveTickets = (): { live: boolean } => {
  const client = useQueryClient();
  const waiting = useRef<ReturnType<typeof setTimeout>>(undefined);
  const shown = queries.tickets.pathKey();
  return useTicketChanges(shown, () => {
    waiting.current ??= setTimeout(() => {
      waiting.current = undefined;
      void readAgain(client, shown);
    }, gatherMs);
  });
};
