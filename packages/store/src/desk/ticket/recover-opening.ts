import { openedEvent } from '@perennial/domain/desk/ticket/open';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { systemActor } from '@perennial/domain/scope/rules';
import { reserveAll } from '../../contracts/entitlement/reserve.ts';
import type { StoreContext } from '../../core/context.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { queueForIndex } from '../../platform/search/queue.ts';
import { entriesOf } from './audit-entry.ts';
import { raiseCounter } from './number.ts';
import { positionAt } from './position.ts';
import { rowOf } from './row.ts';
import type { TicketDeps } from './ticket-deps.ts';
import { eventRowOf } from './write-events.ts';

/** The workflow's input does not say who opened the ticket, so the recovered event names the system. */
export const recoverOpening =
  (store: StoreContext, deps: TicketDeps) =>
  async (record: TicketRecord, workflowId: string): Promise<void> => {
    const { rows, transact, now } = store;
    const contractOf = await deps.contractOf([record]);
    const requestId = 'recovered-from-workflow';
    await transact(async (session) => {
      const row = rowOf(record, positionAt(now()));
      const { _id, tenant, number } = row;
      if (await rows.tickets.findOne({ _id }, { session })) return;
      if (await rows.archive.findOne({ _id }, { session })) return;
      await rows.tickets.insertOne(row, { session });
      await raiseCounter(rows, { tenant, kind: 'ticket', number }, session);
      await queueForIndex(rows, session, [{ tenant, kind: 'ticket', no: record.no }]);
      // Only the read model was dropped: the events and the entitlement are still there.
      if (await rows.events.findOne({ _id: `${workflowId}/1` }, { session })) return;
      const event = openedEvent(record, systemActor, requestId);
      await rows.events.insertOne(eventRowOf(record, event, workflowId), { session });
      const { id, kind } = systemActor;
      const cause = {
        at: new Date(now()).toISOString(),
        actor: { id, kind },
        cause: { workflowId, requestId },
      };
      // The ticket was accepted once, so it is recovered even if the entitlement has been used up since.
      const { entries } = await reserveAll(store, session, [{ record, cause }], contractOf);
      await appendAudit(rows, session, [...entriesOf(record, [event], { workflowId }), ...entries]);
    });
  };
