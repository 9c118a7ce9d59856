import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Traced } from '@perennial/domain/platform/trace/context';

/** A ticket's event that people and webhooks may hear of. */
export type Notice = {
  tenant: string;
  customer: string;
  workflowId: string;
  event: TicketEvent;
  /** The events that people are notified of: the whole action on its main event's row, and none on the others. Default: `event`. */
  action?: TicketEvent[];
  /** The record right after the event's flush; for texts only. */
  record: TicketRecord;
};

export type NoticeRow = Notice & Traced & { id: string; attempts: number };
