import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { recordForCustomer } from '@perennial/domain/desk/ticket/text-readers';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import { type TicketCard, ticketCard } from './ticket-card.ts';

const forCustomer = ({ tags: _, majorIncident: __, ...record }: TicketRecord): TicketRecord =>
  recordForCustomer(record);

/** Tickets as this reader may see them now: a customer sees what it was promised, not what the vendor agreed inside. */
export const cardsOf = async (
  { calendars }: Pick<Store, 'calendars'>,
  { tenant, customer }: Scope,
  records: TicketRecord[],
  now: number,
): Promise<TicketCard[]> => {
  const clocks = records.flatMap((record) => record.clocks);
  const lookup = await calendars.lookup(
    tenant,
    clocks.map((clock) => clock.hours),
  );
  return records.map((record) =>
    ticketCard(customer === undefined ? record : forCustomer(record), now, lookup),
  );
};
