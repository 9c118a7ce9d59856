/**
 * Replaces a ticket that was filed under the wrong customer, contract or time. The new one is opened first, so that a
 * refusal loses nothing. Every step is idempotent, so repeating the request completes an interrupted one.
 */

import { sourceOf } from '@perennial/domain/desk/ticket/context/rules';
import { openingFiles } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { DomainError, invalidField } from '@perennial/domain/errors';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { msg } from '@perennial/messages/message';
import { linkId } from '@perennial/store/desk/inbound/row';
import { filesOf } from '../queries/files.ts';
import { giveCommand } from './give-command.ts';
import { moduleOf } from './module-of.ts';
import { moveWork } from './move-work.ts';
import { type OpenRequest, openTicket } from './open-ticket.ts';
import { copySteps, isListedFor, type Refiling, stepsToCopy } from './refile-steps.ts';
import { clockStart } from './reported-at.ts';

export const isRefilable = (ticket: TicketRecord): boolean => {
  const hasDuty = ticket.clocks.some(
    ({ kind, state, stoppedAt }) => kind === 'regulatory' && state !== 'cancelled' && stoppedAt === undefined,
  );
  const isOver = ticket.state === 'cancelled' || ticket.milestones.archivedAt !== undefined;
  return !isOver && ticket.run === undefined && ticket.type !== 'alert' && !hasDuty;
};

const checkRefilable = ({ old, body }: Refiling): void => {
  if (!isRefilable(old))
    throw new DomainError('ticket.illegalTransition', msg('ticket.notRefilable'), { allowed: [] });
  if (body.site === old.site && body.reportedAt === undefined)
    throw invalidField('/site', 'unchanged', msg('ticket.refileUnchanged'));
};

/** The requester reads the new customer's mail, so only an agent's own choice makes a stranger one. */
const checkRequester = async ({ deps: { store }, scope, old, body }: Refiling): Promise<void> => {
  const { email } = old.requester;
  const site = await store.registers.get(scope, 'sites', body.site);
  if (body.requester || !email || !site || site.customer === old.customer) return;
  if (!(await isListedFor(store, site.customer, old)))
    throw invalidField('/requester', 'required', msg('ticket.refileRequester', { email }));
};

const requestOf = async ({ deps, scope, old, body }: Refiling): Promise<OpenRequest> => {
  const { site, title = old.title, requester = old.requester } = body;
  const { type, channel, impact, urgency, requestKind } = old;
  const usable = await moduleOf(deps.store, scope, site, old.module);
  const moduleSource = usable.module === old.module ? sourceOf(old, 'module') : usable.sources.module;
  const hasDescription = body.messages.includes(1);
  const dataScope = hasDescription ? old.context.dataScope : undefined;
  return {
    type,
    title,
    description: hasDescription ? old.description : title,
    ...openingFiles(hasDescription ? await filesOf(deps.store, scope, old) : []),
    site,
    module: body.module ?? usable.module,
    impact,
    urgency,
    channel,
    requester,
    requestKind,
    ...(dataScope && { dataScope }),
    // Otherwise the new contract's matrix decides. The old reason may name the other customer.
    ...(old.levelReason !== undefined && old.level !== 'P4' && { level: old.level }),
    ...(old.unverified && { unverified: true }),
    sources: {
      module: body.module ? 'stated' : moduleSource,
      impact: sourceOf(old, 'impact'),
      ...(dataScope && { dataScope: sourceOf(old, 'dataScope') }),
    },
    reportedAt: body.reportedAt === undefined ? old.openedAt : clockStart(scope, body.reportedAt, deps.now()),
    refiledFrom: old.no,
  };
};

/** The link that filed this ticket wrongly would also let its sender read the status of the old customer's tickets. */
const unlinkSender = async ({ deps: { store }, scope, old }: Refiling, reason: string): Promise<void> => {
  const first = old.inbound === undefined ? undefined : await store.inbound.get(scope, old.inbound);
  if (!first) return;
  const id = linkId(first.channel, first.from.address);
  const links = await store.senders.links(scope);
  if (links.some((link) => link.id === id && link.sender.customer === old.customer))
    await store.senders.unlink(scope, id, reason);
};

/** Returns the new ticket. */
export const refileTicket = async (refiling: Refiling): Promise<TicketRecord> => {
  const { deps, scope, old, body } = refiling;
  const { store, now } = deps;
  const key = `refile/${old.no}`;
  const no = old.refiledAs ?? (await store.tickets.findRequest(scope, key))?.no;
  const begun = no === undefined ? undefined : (await store.tickets.get(scope, no))?.record;
  if (begun && begun.site !== body.site)
    throw invalidField('/site', 'refiled', msg('ticket.alreadyRefiled', { no: begun.no }));
  if (begun && old.refiledAs) return begun;
  checkRefilable(refiling);
  await checkRequester(refiling);
  const events = await stepsToCopy(refiling);
  const opened = begun ?? (await openTicket(deps, scope, await requestOf(refiling), now(), key)).record;
  const ticket = await moveWork(deps, old, await copySteps(refiling, opened, events), scope);
  if (ticket.customer !== old.customer) await unlinkSender(refiling, `${old.no} → ${ticket.no}`);
  const { locale = 'zh-CN' } = (await store.registers.get(scope, 'customers', old.customer)) ?? {};
  await giveCommand(deps, old, {
    name: 'cancel',
    id: key,
    actor: scope.actor,
    receivedAt: now(),
    requestId: scope.requestId,
    body: { reason: contextMessages(locale)('refile.reason'), refiledAs: ticket.no },
  });
  return ticket;
};
