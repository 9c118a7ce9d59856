/** Sends one prepared command to one ticket. The workflow decides whether it is allowed. */

import { randomUUID } from 'node:crypto';
import { DomainError, isRefusal } from '@perennial/domain/errors';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { msg } from '@perennial/messages/message';
import { bodyHash } from '@perennial/service-kit/idempotency';
import type { IntakeDeps } from '../../api-deps.ts';
import { correctTicket } from '../actions/correct.ts';
import { withValidatedFields } from '../actions/custom-fields.ts';
import { envelopeOf } from '../actions/envelope.ts';
import { giveCommand } from '../actions/give-command.ts';
import { newPlaceOf } from '../actions/move.ts';
import { linkTickets, mergeTickets } from '../actions/relate.ts';
import { withTransfer } from '../actions/transfer.ts';
import { withAgreement } from '../actions/window-hold.ts';
import type { Caller, Posted } from './posted.ts';
import type { Prepared } from './prepare.ts';

export type SendDeps = Pick<IntakeDeps, 'store' | 'command' | 'now'>;

export const requireLive = (archived: boolean): void => {
  if (archived) throw new DomainError('ticket.archived', msg('ticket.archived'), { allowed: [] });
};

export const sendCommand = async (
  deps: SendDeps,
  { scope, receivedAt, key, expectedSeq }: Caller & { expectedSeq?: number },
  record: TicketRecord,
  posted: Posted,
  { name, body, selfAssign }: Prepared,
): Promise<TicketRecord> => {
  const { tickets } = deps.store;
  const id = key === undefined ? randomUUID() : `${posted.name}:${key}`;
  const head = { id, actor: scope.actor, receivedAt, requestId: scope.requestId };
  const envelope = envelopeOf(name, selfAssign ? { ...head, selfAssign } : head, body);
  const claim = [scope, `${record.no}/${id}`, bodyHash(posted.body)] as const;
  if (key !== undefined) await tickets.claimKey(...claim, record.no);
  try {
    if (envelope.name === 'merge') return await mergeTickets(deps, scope, record, envelope);
    if (envelope.name === 'link' || envelope.name === 'unlink')
      return await linkTickets(deps, scope, record, envelope);
    if (envelope.name === 'correct') return await correctTicket(deps, scope, record, envelope);
    if (envelope.name === 'assign')
      envelope.body = await withTransfer(deps.store, scope, record, envelope.body);
    if (envelope.name === 'triage')
      envelope.body = { ...envelope.body, place: await newPlaceOf(deps.store, scope, record, envelope.body) };
    if (envelope.name === 'hold') envelope.body = await withAgreement(deps, scope, record, envelope.body);
    if (envelope.name === 'set-fields')
      envelope.body = await withValidatedFields(deps.store, scope, record, { ...envelope.body, expectedSeq });
    return await giveCommand(deps, record, envelope);
  } catch (e) {
    if (key !== undefined && isRefusal(e)) await tickets.releaseKey(...claim);
    throw e;
  }
};
