/** Undoes an import: deletes its history, and cancels its open tickets, which only staff then read. */

import { isEnded } from '@perennial/domain/desk/ticket/rules';
import { withdrawalActor } from '@perennial/domain/desk/ticket-import/rules';
import { DomainError, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { UseCaseDeps } from '../../../deps.ts';
import { envelopeOf } from '../../ticket/actions/envelope.ts';
import { giveCommand } from '../../ticket/actions/give-command.ts';

export type Withdrawal = { deleted: number; cancelled: number; remaining: number };

/** What one call does at most, so that it fits into a request. */
const maxDeleted = 2_000;
const maxCancelled = 25;
const perTransaction = 200;

const cancellation = '导入已撤销 / The import was withdrawn';

/**
 * Without a reason it is a dry run. Call it again while tickets remain.
 * @throws DomainError `record.illegalTransition` if any of the tickets is in use.
 */
export const withdrawImport = async (
  deps: UseCaseDeps,
  scope: Scope,
  id: string,
  reason?: string,
): Promise<Withdrawal> => {
  const { ticketImports, tickets } = deps.store;
  const { closed, open, inUse } = await ticketImports.content(scope, id);
  const count = closed.length + open.length;
  if (count === 0) throw notFound(msg('ticketImport.notFound', { id }));
  if (inUse.length > 0)
    throw new DomainError(
      'record.illegalTransition',
      msg('ticketImport.inUse', { id, count: inUse.length, tickets: inUse.slice(0, 10) }),
    );
  if (reason === undefined) return { deleted: closed.length, cancelled: open.length, remaining: count };

  const [deleted, cancelled] = [closed.slice(0, maxDeleted), open.slice(0, maxCancelled)];
  for (const no of cancelled) {
    const record = (await tickets.get(scope, no))?.record;
    const head = {
      id: `withdraw/${id}`,
      actor: withdrawalActor,
      receivedAt: deps.now(),
      requestId: scope.requestId,
    };
    if (record && !isEnded(record.state))
      await giveCommand(deps, record, envelopeOf('cancel', head, { reason: cancellation }));
  }
  const done = [...cancelled, ...deleted];
  for (let from = 0; from < done.length; from += perTransaction)
    await ticketImports.withdraw(scope, id, done.slice(from, from + perTransaction), reason);
  return { deleted: deleted.length, cancelled: cancelled.length, remaining: count - done.length };
};
