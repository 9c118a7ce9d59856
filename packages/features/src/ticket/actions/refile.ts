/**
 * Replaces a ticket that was filed under the wrong customer, contract or time. The new one is opened first, so that a
 * refusal loses nothing. Every step is idempotent, so repeating the request completes an interrupted one.
 */

import type { TicketEvent } from '@perennial/domain/audit/rules';
import { DomainError, invalidField } from '@perennial/domain/errors';
import type { Actor, Scope } from '@perennial/domain/scope/rules';
import type { CommandBodies } from '@perennial/domain/ticket/commands/rules';
import { sourceOf } from '@perennial/domain/ticket/context/rules';
import { attachmentsOf, isCopyable, openingFiles } from '@perennial/domain/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { type CommandName, isUnresolved, messageChannels } from '@perennial/domain/ticket/rules';
import type { RefileBody } from '@perennial/domain/ticket/schema';
import { msg } from '@perennial/messages/message';
import { contextMessages } from '@perennial/messages/ticket-context';
import { everyItem } from '@perennial/store/every-item';
import { linkId } from '@perennial/store/inbound/row';
import type { UseCaseDeps } from '../../deps.ts';
import { filesOf } from '../queries/files.ts';
import { envelopeOf } from './envelope.ts';
import { giveCommand } from './give-command.ts';
import { moduleOf } from './module-of.ts';
import { type OpenRequest, openTicket } from './open-ticket.ts';
import { clockStart } from './reported-at.ts';

type Refiling = { deps: UseCaseDeps; scope: Scope; old: TicketRecord; body: RefileBody };

export const isRefilable = (ticket: TicketRecord): boolean => {
  const hasDuty = ticket.clocks.some(
    ({ kind, state, stoppedAt }) => kind === 'regulatory' && state !== 'cancelled' && stoppedAt === undefined,
  );
  return isUnresolved(ticket) && ticket.run === undefined && ticket.type !== 'alert' && !hasDuty;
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
  const { senders } = await store.senders.find(scope.tenant, 'email', email);
  if (!senders.some(({ customer }) => customer === site.customer))
    throw invalidField('/requester', 'required', msg('ticket.refileRequester', { email }));
};

const pickedEvents = async ({ deps, scope, old, body }: Refiling): Promise<TicketEvent[]> => {
  const events = await everyItem((page) => deps.store.tickets.timeline(scope, old.no, page));
  const picked = events.filter(({ seq, kind }) => body.messages.includes(seq) && isCopyable(kind));
  const seq = body.messages.find((one) => !picked.some((event) => event.seq === one));
  if (seq !== undefined) throw invalidField('/messages', 'unknown', msg('ticket.noSuchMessage', { seq }));
  return events.filter(
    (event) => picked.includes(event) || event.kind === 'acknowledged' || event.kind === 'triaged',
  );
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

/** Each step keeps its time, so a response that was in time still is. */
const copySteps = async (
  { deps, scope, old }: Refiling,
  ticket: TicketRecord,
  events: TicketEvent[],
): Promise<TicketRecord> => {
  let current = ticket;
  const give = async <N extends CommandName>(
    name: N,
    { seq, at, actor }: Pick<TicketEvent, 'seq' | 'at' | 'actor'>,
    body: CommandBodies[N],
  ): Promise<void> => {
    const head = {
      id: `refile/${seq}`,
      // An event's actor was copied from its command.
      actor: actor as Actor,
      receivedAt: at,
      requestId: scope.requestId,
      copied: true,
    } as const;
    current = await giveCommand(deps, current, envelopeOf(name, head, body));
  };
  for (const event of events) {
    const { kind, data, visibility } = event;
    const message = { text: String(data.text ?? ''), attachments: attachmentsOf(event) };
    const asAgent = { ...event, actor: scope.actor };
    if (kind === 'opened' && old.requestType?.no && old.fields) {
      const { no, name } = old.requestType;
      const validated = { requestType: { no, name }, values: old.fields, keys: [] };
      await give('set-fields', asAgent, { fields: {}, validated });
    } else if (kind === 'acknowledged' && current.next.includes('acknowledge')) {
      await give('acknowledge', event, {});
    } else if (kind === 'triaged' && (old.type === 'request' ? old.requestKind : old.class)) {
      await give('triage', event, { class: old.class, requestKind: old.requestKind });
    } else if (kind === 'responded' && old.plan && current.next.includes('respond')) {
      const { at: _at, by: _by, ...plan } = old.plan;
      await give('respond', event, plan);
    } else if (kind === 'message-received') {
      const channel = messageChannels.find((one) => one === (data.channel ?? data.via)) ?? 'email';
      const from = String(
        data.from ??
          (event.actor.kind === 'customer' ? event.actor.name : undefined) ??
          ticket.requester.name,
      );
      await give('record-customer-message', asAgent, { ...message, channel, from });
    } else if (kind === 'update-posted' || kind === 'note-added') {
      await give('updates', event, { ...message, visibility });
    }
  }
  if (old.assignee)
    await give('assign', { seq: 0, at: deps.now(), actor: scope.actor }, { assignee: old.assignee });
  return current;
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
  const events = await pickedEvents(refiling);
  const opened = begun ?? (await openTicket(deps, scope, await requestOf(refiling), now(), key)).record;
  const ticket = await copySteps(refiling, opened, events);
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
