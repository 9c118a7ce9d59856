/** The commands that a reply or a fix stands for, in the ticket's present state. */

import type { FixBody, ReplyBody } from '@perennial/domain/desk/ticket/action';
import { planFault } from '@perennial/domain/desk/ticket/plan-statement';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { checkKinds, legalFrom, nextCommands, workStateOf } from '@perennial/domain/desk/ticket/rules';
import { invalidField } from '@perennial/domain/errors';
import { mailMessages } from '@perennial/messages/mail';
import type { Locale } from '@perennial/messages/translate';
import { type Posted, postedOf } from '../posted.ts';

export const replyCommands = (
  ticket: TicketRecord,
  { outcome, macro: _, ...message }: ReplyBody,
  locale: Locale,
): Posted[] => {
  if (outcome === 'resolve') return [postedOf('answer', message)];
  const commands = [postedOf('updates', { ...message, visibility: 'public' })];
  if (nextCommands(ticket).includes('acknowledge')) commands.unshift(postedOf('acknowledge', {}));
  if (outcome === undefined || ticket.hold?.on === 'customer') return commands;

  const reason = mailMessages(locale)('ticket.awaitingReply');
  if (ticket.hold) commands.push(postedOf('resume', {}));
  if (ticket.state === 'resolved') commands.unshift(postedOf('reopen', { reason }));
  return [...commands, postedOf('hold', { on: 'customer', reason })];
};

/** If no first response was given, the fix is that response. It records no interim measure and no next step. */
export const fixCommands = (
  ticket: TicketRecord,
  { class: cause, requestKind, verified, ...fix }: FixBody,
): Posted[] => {
  const state = workStateOf(ticket);
  const owesResponse = legalFrom.respond.includes(state);
  const fault = owesResponse ? planFault(fix.summary) : undefined;
  if (fault) throw invalidField('/summary', 'custom', fault);

  const commands = ticket.hold ? [postedOf('resume', {})] : [];
  if (cause || requestKind || ticket.milestones.triagedAt === undefined)
    commands.push(postedOf('triage', { class: cause, requestKind, group: ticket.group }));
  if (owesResponse) commands.push(postedOf('respond', { plan: fix.summary, nextSteps: [] }));
  if (owesResponse || state === 'responded') commands.push(postedOf('start', {}));
  commands.push(postedOf('propose-fix', fix));
  if (verified)
    commands.push(postedOf('verify', { checks: checkKinds.map((kind) => ({ kind, result: 'pass' })) }));
  return commands;
};
