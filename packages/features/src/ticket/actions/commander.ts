/**
 * A ticket's write path. The workflow applies a command and returns the result, which the caller stores. The result
 * leaves Temporal only once it is in the history, so the audit log never gets ahead of the workflow.
 */
import { type CommandResult, recoverSignal } from '@perennial/definitions/ticket/contract';
import { isRefusal } from '@perennial/domain/errors';
import type { AnyEnvelope } from '@perennial/domain/ticket/commands/rules';
import { MissingEvents } from '@perennial/store/flow/conflicts';
import { commandTicket, commandTimeoutMs, flushTicket } from '@perennial/temporal/command-ticket';
import type { Temporal } from '@perennial/temporal/connect';
import type { Store } from '../../store.ts';

export const ticketCommander =
  (
    client: Temporal['client'],
    { tickets, starts }: Pick<Store, 'tickets' | 'starts'>,
    timeoutMs = commandTimeoutMs,
  ) =>
  async (
    workflowId: string,
    envelope: AnyEnvelope,
    { tenant, seq: storedSeq }: { tenant: string; seq: number },
  ): Promise<CommandResult> => {
    const until = Date.now() + timeoutMs;
    // If this process fails from here on, the relay has the workflow store the result.
    const recoveryRow = await starts.signalLater({
      tenant,
      workflowId,
      signal: recoverSignal,
      args: [until],
      dueAt: until,
    });
    const command = { ...envelope, handover: { until, storedSeq } };
    const { projection, ...version } = await commandTicket<CommandResult>(
      client,
      workflowId,
      command,
      timeoutMs,
    ).catch(async (e: unknown) => {
      if (isRefusal(e)) await starts.done(recoveryRow);
      throw e;
    });
    if (projection) {
      try {
        await tickets.flush({ ...projection, workflowId, recoveryRow, contiguous: true });
        return version;
      } catch (e) {
        if (!(e instanceof MissingEvents)) throw e;
      }
      // The store was restored from a backup. The workflow's activity fills the gap from the history.
      await flushTicket(client, workflowId, timeoutMs);
    }
    await starts.done(recoveryRow);
    return version;
  };
