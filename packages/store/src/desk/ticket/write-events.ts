import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import { changesSearch } from '@perennial/domain/platform/search/ticket-text';
import type { Rows } from '../../core/rows.ts';

export const eventRowOf = (record: TicketRecord, event: TicketEvent, workflowId: string): Rows['events'] => ({
  _id: `${workflowId}/${event.seq}`,
  tenant: record.tenant,
  customer: record.customer,
  no: record.no,
  seq: event.seq,
  visibility: event.visibility,
  event,
});

/** Marks the events that the search index must take in. */
export const newEventRowOf = (
  record: TicketRecord,
  event: TicketEvent,
  workflowId: string,
): Rows['events'] => ({
  ...eventRowOf(record, event, workflowId),
  ...(changesSearch(event) && { unindexed: Date.now() }),
});
