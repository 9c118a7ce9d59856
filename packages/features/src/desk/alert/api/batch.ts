/** What the steps of one webhook request share for the alerts of one site. */
import type { Alert } from '@perennial/domain/desk/alert/schema';
import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { z } from 'zod';
import type { IntakeDeps } from '../../../api-deps.ts';
import { isWorkflowMissing } from '../../../platform/flow/once-started.ts';
import { isOver } from '../../ticket/actions/end-system-ticket.ts';
import { giveCommand } from '../../ticket/actions/give-command.ts';

export const outcomeSchema = z.object({
  no: z.string().optional(),
  outcome: z.enum(['opened', 'known', 'folded', 'ended', 'over', 'no-workflow', 'unknown']),
  previous: z.string().optional().describe("The ticket of the alert's last episode"),
});
export type Outcome = z.infer<typeof outcomeSchema>;

export type Batch = {
  deps: IntakeDeps;
  scope: Scope;
  site: string;
  receivedAt: number;
  /** How many alerts of the group the sender left out. */
  truncated: number;
  /** The whole group has ended, including the alerts that were left out. */
  hasEnded: boolean;
  report: (alert: Alert, outcome: Outcome | DomainError) => void;
};

export const headOf = ({ scope: { actor, requestId }, receivedAt }: Batch, id: string) => ({
  id,
  actor,
  receivedAt,
  requestId,
});

/** Returns the ticket after the command, or a reason that a retry of the request would not change. */
export const commandTicket = async (
  { deps, scope }: Batch,
  no: string,
  envelope: AnyEnvelope,
): Promise<TicketRecord | 'over' | 'no-workflow'> => {
  const found = await deps.store.tickets.get(scope, no);
  if (!found || found.archived) return 'over';
  try {
    return await giveCommand(deps, found.record, envelope);
  } catch (e) {
    if (isWorkflowMissing(e)) return 'no-workflow';
    if (isOver(e)) return 'over';
    throw e;
  }
};
