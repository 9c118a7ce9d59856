import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isAcceptedByStaff } from '@perennial/domain/desk/ticket/satisfaction';
import type { Scope } from '@perennial/domain/scope/rules';
import type { IntakeDeps } from '../../../../api-deps.ts';
import type { TicketReader } from './ticket.ts';

/** What it takes to show these tickets, besides their records. */
export const readerOf = async (
  { store, now }: Pick<IntakeDeps, 'store' | 'now'>,
  scope: Scope,
  records: TicketRecord[],
): Promise<TicketReader> => {
  const hours = records.flatMap((record) => record.clocks.map((clock) => clock.hours));
  const { tenant, customer } = scope;
  const citesTicket = records.some(({ context }) => context.lastChange?.no.startsWith('T-'));
  const accepted = records
    .filter(({ milestones }) => milestones.acceptedAt !== undefined)
    .map(({ no }) => no);
  const acceptances =
    accepted.length > 0 ? [...(await store.tickets.eventsOf(scope, accepted, ['accepted']))] : [];
  return {
    hidden: customer === undefined && !citesTicket ? new Set() : await store.tickets.staffOnly(tenant),
    acceptedByStaff: new Set(acceptances.filter(([, events]) => isAcceptedByStaff(events)).map(([no]) => no)),
    now: now(),
    calendars: await store.calendars.lookup(tenant, hours),
  };
};
