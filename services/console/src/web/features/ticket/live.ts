/** What changes at the service is shown while somebody looks: changed tickets arrive as server-sent events. */
import { type QueryKey, useQueryClient } from '@tanstack/react-query';
import { useSubscription } from '@trpc/tanstack-react-query';
import { useRef } from 'react';
import { readAgain } from '../../api/refetch.ts';
import { type Answers, queries } from '../../api/reporting.ts';

type Card = Answers['tickets']['list']['items'][number];

/**
 * `shown` is what the page has read. It is read again once the service listens: nothing tells of what changed before.
 * `live` is false while the connection is being found again.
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

/** How often what is left of a promise is read again where nothing else changes: it is said in minutes. */
export const clockMs = 60_000;

/** Many changes at once, as after a new contract, are one look. */
const gatherMs = 250;

/** Boards and lists are read again when a ticket has changed. */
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
