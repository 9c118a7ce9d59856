/** One ticket: read, followed, and acted on. Whoever changes it leaves nothing old on the page. */
import type { TicketEvent } from '@perennial/domain/audit/rules';
import type { PostedCommand } from '@perennial/domain/ticket/rules';
import type { ticketEntitlementView } from '@perennial/intake/features/entitlement/view';
import type { explainView } from '@perennial/intake/features/ticket/views/explain';
import type { ticketView } from '@perennial/intake/features/ticket/views/ticket';
import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query';
import { ask, askAll } from '../../api/http.ts';
import { queries } from '../../api/reporting.ts';

export type Ticket = ReturnType<typeof ticketView> & {
  entitlement?: ReturnType<typeof ticketEntitlementView>;
};
export type TimelineEvent = Omit<TicketEvent, 'at' | 'notedAt'> & { at: string; notedAt: string };
export type ExplainedClock = ReturnType<typeof explainView>;

const path = (no: string): string => `/v1/tickets/${encodeURIComponent(no)}`;

/** Of everything that is read of one ticket. */
const keyOf = (no: string) => ['ticket', no] as const;

export const ticketQuery = (no: string) =>
  queryOptions({
    queryKey: [...keyOf(no), 'record'],
    queryFn: ({ signal }) => ask<Ticket>('GET', path(no), { signal }),
  });

export const timelineQuery = (no: string) =>
  queryOptions({
    queryKey: [...keyOf(no), 'timeline'],
    queryFn: ({ signal }) => askAll<TimelineEvent>(`${path(no)}/timeline?limit=500`, signal),
  });

export const explanationQuery = (no: string, clock: string) =>
  queryOptions({
    queryKey: [...keyOf(no), 'explanation', clock],
    queryFn: ({ signal }) =>
      ask<{ clocks: ExplainedClock[] }>('GET', `${path(no)}/explain?clock=${encodeURIComponent(clock)}`, {
        signal,
      }),
  });

/** `key`: one for each time somebody means it; trying again is the same command. */
export type Given = { command: PostedCommand; body: object; key: string };

export const useTicketCommand = (no: string) => {
  const client = useQueryClient();
  return useMutation({
    mutationFn: ({ command, body, key }: Given) =>
      ask<Ticket>('POST', `${path(no)}/${command}`, { body, key }),
    onSettled: () =>
      Promise.all([
        client.invalidateQueries({ queryKey: keyOf(no) }),
        client.invalidateQueries({ queryKey: queries.tickets.pathKey() }),
      ]),
  });
};
