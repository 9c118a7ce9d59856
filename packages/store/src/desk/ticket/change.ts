import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';

/** An event that a transaction stores, with its ticket. */
export type TicketChange = {
  record: TicketRecord;
  event: TicketEvent;
  /** The event is imported history, and notifies nobody. */
  untold?: boolean | undefined;
};
