import { isUnresolved } from '@perennial/domain/desk/ticket/rules';
import type { Reading } from '../../../hooks.ts';

type Load = { owner: string | undefined; open: number; late: number };

/** The busiest person first. */
export const ticketLoad = async ({ store, scope, now }: Reading, customer?: string): Promise<Load[]> => {
  const tickets = await store.inboxReads.tickets({ scope, customer, person: undefined });
  return [...Map.groupBy(tickets.filter(isUnresolved), ({ assignee }) => assignee)]
    .map(([owner, own]) => ({
      owner,
      open: own.length,
      late: own.filter(({ dueAt }) => (dueAt ?? now) < now).length,
    }))
    .sort((a, b) => b.open - a.open);
};
