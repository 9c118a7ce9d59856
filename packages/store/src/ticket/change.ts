import type { TicketEvent } from '@perennial/domain/audit/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';

/** An event that a transaction stores, with its ticket. */
export type TicketChange = {
  record: TicketRecord;
  event: TicketEvent;
  /** The event is imported history, and notifies nobody. */
  untold?: boolean | undefined;
};
