/**
 * A ticket's write path. The workflow applies a command and returns the result, which the caller stores. The result
 * leaves Temporal only once it is in the history, so the audit log never gets ahead of the workflow.
 */

import { type CommandResult, recoverSignal } from '@perennial/definitions/desk/ticket/contract';
import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { DomainError, isRefusal } from '@perennial/domain/errors';
import { workflowBehind } from '@perennial/domain/platform/flow/identity/rules';
import { coded } from '@perennial/messages/message';
import { DivergedEvents, MissingEvents } from '@perennial/store/platform/flow/conflicts';
import { commandTicket, commandTimeoutMs, flushTicket } from '@perennial/temporal/command-ticket';
import type { Temporal } from '@perennial/temporal/connect';
import type { StoredTicket } from '../../../deps.ts';
import { type CommandStore, sendOnce } from '../../../platform/flow/send-once.ts';
import type { Store } from '../../../store.ts';

export const ticketCommander =
  (
    client: Temporal['client'],
    store: CommandStore & Pick<Store, 'tickets' | 'starts'>,
    timeoutMs = commandTimeoutMs,
  ) =>
  (
    workflowId: string,
    envelope: AnyEnvelope,
    { tenant, seq: storedSeq, updatedAt: storedAt, isNewCommand }: StoredTicket,
  ): Promise<(CommandResult & { record?: TicketRecord }) | undefined> =>
    sendOnce(store, workflowId, isNewCommand ? undefined : envelope.id, async () => {
      const { tickets, starts, watchdog } = store;
      const until = Date.now() + timeoutMs;
      // If this process fails from here on, the relay has the workflow store the result.
      const recoveryRow = await starts.signalLater({
        tenant,
        workflowId,
        signal: recoverSignal,
        args: [until],
        dueAt: until,
      });
      const command = { ...envelope, handover: { until, storedSeq, storedAt } };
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
          const { record } = await tickets.flush({
            ...projection,
            workflowId,
            recoveryRow,
            contiguous: true,
          });
          // The watchdog gives the workflow the priority of its new level.
          if (projection.events.some(({ kind }) => kind === 'releveled')) await watchdog.suspect(workflowId);
          return { ...version, ...(record && { record }) };
        } catch (e) {
          if (e instanceof DivergedEvents)
            throw new DomainError('flow.unavailable', coded(workflowBehind), { retryAfterS: 30 });
          if (!(e instanceof MissingEvents)) throw e;
        }
        // The store was restored from a backup. The workflow's activity fills the gap from the history.
        await flushTicket(client, workflowId, timeoutMs);
      }
      await starts.done(recoveryRow);
      return version;
    });
