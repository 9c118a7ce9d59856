import type { TicketEvent } from '@perennial/domain/audit/rules';
import { groupByAction, mainEventOf } from '@perennial/domain/notice/action';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import type { Rows } from '../core/collections.ts';

export const eventRowOf = (record: TicketRecord, event: TicketEvent, workflowId: string): Rows['events'] => ({
  _id: `${workflowId}/${event.seq}`,
  tenant: record.tenant,
  customer: record.customer,
  no: record.no,
  seq: event.seq,
  visibility: event.visibility,
  event,
});

export const noticeRowOf = (
  record: TicketRecord,
  event: TicketEvent,
  workflowId: string,
  now: number,
): Rows['notices'] => ({
  _id: `${workflowId}/${event.seq}`,
  tenant: record.tenant,
  customer: record.customer,
  workflowId,
  event,
  record,
  state: 'queued',
  dueAt: now,
  attempts: 0,
  createdAt: now,
});

/** Webhooks get each event, so each has a row. People get one notification, from the row of the action's main event. */
export const combineByAction = (rows: readonly Rows['notices'][]): Rows['notices'][] =>
  [...Map.groupBy(rows, ({ workflowId }) => workflowId).values()].flatMap((own) => {
    const actions = groupByAction(own.map(({ event }) => event));
    return own.map((row) => {
      const action = actions.find((events) => events.includes(row.event)) ?? [];
      return action.length > 1 ? { ...row, action: mainEventOf(action) === row.event ? action : [] } : row;
    });
  });
