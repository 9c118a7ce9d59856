import type { Scope } from '@perennial/domain/scope/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { lastWritersOf } from '@perennial/store/ticket/last-writers';
import type { IntakeDeps } from '../../../api-deps.ts';
import type { TicketReader } from './ticket.ts';

/** What it takes to show these tickets' clocks as they stand now. */
export const readerOf = async (
  { store, now }: Pick<IntakeDeps, 'store' | 'now'>,
  { tenant }: Scope,
  records: TicketRecord[],
): Promise<TicketReader> => {
  const hours = records.flatMap((record) => record.clocks.map((clock) => clock.hours));
  return {
    now: now(),
    calendars: await store.calendars.lookup(tenant, hours),
    lastWriterOf: await lastWritersOf(store.tickets, tenant, records),
  };
};
