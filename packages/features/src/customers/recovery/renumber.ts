import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { ticketNo } from '@perennial/store/desk/ticket/number';
import type { History } from '@perennial/temporal/history';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import type { Reconciling } from './context.ts';
import { replayProjections, type TicketProjection, ticketProjector } from './replay-projections.ts';

/** Stores the ticket of a workflow, with its whole timeline, under a new number. */
export const renumberTicket = async (
  { store }: Reconciling,
  { input, projections }: History<{ record: TicketRecord }, TicketProjection>,
): Promise<TicketRecord> => {
  const { tenant, no: old } = input.record;
  const number = await store.tickets.nextNumber(tenant);
  const no = ticketNo(number);
  const renumbered = ({ pendingApproval: pending, ...record }: TicketRecord): TicketRecord => ({
    ...record,
    no,
    number,
    // Signatures name the old number, so they are asked for again.
    ...(pending
      ? { pendingApproval: pending.no ? { ...pending, no: pending.no.replace(old, no) } : pending }
      : {}),
  });
  await replayProjections(store, ticketProjector, ticketWorkflowId(tenant, no), {
    input: { record: renumbered(input.record) },
    projections: projections.map((one) => ({
      ...one,
      projection: { ...one.projection, record: renumbered(one.projection.record) },
    })),
  });
  return renumbered(projections.at(-1)?.projection.record ?? input.record);
};
