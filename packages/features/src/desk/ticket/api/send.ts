/** Sends prepared commands to one ticket, as one update. The workflow decides whether they are allowed. */
import { randomUUID } from 'node:crypto';
import { isAgent } from '@perennial/domain/desk/ticket/access';
import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { DomainError, invalidField, isRefusal } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { bodyHash } from '@perennial/service-kit/idempotency';
import type { IntakeDeps } from '../../../api-deps.ts';
import { completeCorrection } from '../actions/correct.ts';
import { withValidatedFields } from '../actions/custom-fields.ts';
import { giveCommand } from '../actions/give-command.ts';
import { newPlaceOf } from '../actions/move.ts';
import { linkTickets, mergeTickets } from '../actions/relate.ts';
import { withTransfer } from '../actions/transfer.ts';
import { withAgreement } from '../actions/window-hold.ts';
import { refuseRemovedCc } from '../queries/removed-cc.ts';
import type { Caller } from './posted.ts';
import type { Prepared } from './prepare.ts';

export type SendDeps = Pick<IntakeDeps, 'store' | 'command' | 'now'>;

export const requireLive = (archived: boolean): void => {
  if (archived) throw new DomainError('ticket.archived', msg('ticket.archived'), { allowed: [] });
};

export const commandIdOf = (name: string, { key }: Caller): string =>
  key === undefined ? randomUUID() : `${name}:${key}`;

/** Adds what the workflow cannot look up for this ticket. */
const complete = async (
  deps: SendDeps,
  { scope, receivedAt, expectedSeq }: Caller,
  ticket: TicketRecord,
  command: Prepared,
): Promise<Prepared> => {
  const { store } = deps;
  const { name, body } = command;
  switch (name) {
    case 'correct':
      return { name, body: await completeCorrection(deps, scope, ticket, { body, receivedAt }) };
    case 'assign':
      return { name, body: await withTransfer(store, scope, ticket, body) };
    case 'triage':
      return { name, body: { ...body, place: await newPlaceOf(store, scope, ticket, body) } };
    case 'hold':
      return { name, body: await withAgreement(deps, scope, ticket, body) };
    case 'set-fields':
      return { name, body: await withValidatedFields(store, scope, ticket, { ...body, expectedSeq }) };
    case 'cc':
      if (!isAgent(scope)) await refuseRemovedCc(store, ticket, body.add ?? []);
      return command;
    default:
      return command;
  }
};

/** These change two tickets, or are checked against the stored fix, so they cannot be part of a larger action. */
const soleCommands: readonly string[] = ['merge', 'link', 'unlink', 'approve'];

/** `request` is what the caller posted. Its idempotency key stands for that. */
export const sendCommands = async (
  deps: SendDeps,
  caller: Caller,
  ticket: TicketRecord,
  request: { name: string; body: object },
  commands: Prepared[],
): Promise<TicketRecord> => {
  const { tickets } = deps.store;
  const { scope, receivedAt, key, plannedSeq } = caller;
  const sole = commands.find(({ name }) => soleCommands.includes(name));
  if (sole && commands.length > 1)
    throw invalidField('/steps', 'notAlone', msg('ticket.soleCommand', { name: sole.name }));

  const id = commandIdOf(request.name, caller);
  const claim = [scope, `${ticket.no}/${id}`, bodyHash(request.body)] as const;
  const isNew = key === undefined || (await tickets.claimKey(...claim, ticket.no));
  try {
    const [first, ...following] = await Promise.all(
      commands.map((one) => complete(deps, caller, ticket, one)),
    );
    if (!first) return ticket;
    const isAction = following.length > 0 || plannedSeq !== undefined;
    const envelope: AnyEnvelope = {
      id,
      actor: scope.actor,
      receivedAt,
      requestId: scope.requestId,
      ...first,
      ...(isAction && { following, plannedSeq }),
    };
    if (envelope.name === 'merge') return await mergeTickets(deps, scope, ticket, envelope);
    if (envelope.name === 'link' || envelope.name === 'unlink')
      return await linkTickets(deps, scope, ticket, envelope);
    return await giveCommand(deps, ticket, envelope, isNew);
  } catch (e) {
    if (key !== undefined && isRefusal(e)) await tickets.releaseKey(...claim);
    throw e;
  }
};
