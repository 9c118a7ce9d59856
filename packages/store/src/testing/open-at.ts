import type { Scope } from '@perennial/domain/scope/rules';
import type { TicketRepository } from '../desk/ticket/repository.ts';

/** The numbers of a site's open tickets, newest first. */
export const openAt = async (
  { tickets }: { tickets: TicketRepository },
  { tenant }: Pick<Scope, 'tenant'>,
  site: string,
  maxTickets = 50,
): Promise<string[]> => (await tickets.siteContext(tenant, site, { before: 0, maxTickets })).openTickets;
