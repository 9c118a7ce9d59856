/** Copies a refiled ticket's steps, messages and duplicates to its replacement. Every command is idempotent. */

import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import { attachmentsOf, isAnswer, isCopyable } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { type CommandName, isUnresolved, messageChannels } from '@perennial/domain/desk/ticket/rules';
import type { RefileBody } from '@perennial/domain/desk/ticket/schema';
import { invalidField } from '@perennial/domain/errors';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Actor, Scope } from '@perennial/domain/scope/rules';
import { contextMessages } from '@perennial/messages/desk/ticket-context';
import { msg } from '@perennial/messages/message';
import { type Locale, readerLocale } from '@perennial/messages/translate';
import { everyItem } from '@perennial/store/every-item';
import type { UseCaseDeps } from '../../../deps.ts';
import type { Store } from '../../../store.ts';
import { filesOf } from '../queries/files.ts';
import { envelopeOf } from './envelope.ts';
import { giveCommand } from './give-command.ts';

export type Refiling = { deps: UseCaseDeps; scope: Scope; old: TicketRecord; body: RefileBody };

type Step = Pick<TicketEvent, 'at' | 'actor'> & { seq: number | string };
type Give = <N extends CommandName>(name: N, step: Step, body: CommandBodies[N]) => Promise<void>;

export const isListedFor = async (
  store: Store,
  customer: string,
  { tenant, requester }: TicketRecord,
): Promise<boolean> => {
  const { senders } = await store.senders.find(tenant, 'email', requester.email ?? '');
  return senders.some((sender) => sender.customer === customer);
};

const eventsOf = ({ deps, scope }: Refiling, no: string): Promise<TicketEvent[]> =>
  everyItem((page) => deps.store.tickets.timeline(scope, no, page));

/** The messages that the agent picked, and the steps that need no choice. */
export const stepsToCopy = async (refiling: Refiling): Promise<TicketEvent[]> => {
  const { old, body } = refiling;
  const events = await eventsOf(refiling, old.no);
  const picked = events.filter((event) => body.messages.includes(event.seq) && isCopyable(event));
  const seq = body.messages.find((one) => !picked.some((event) => event.seq === one));
  if (seq !== undefined) throw invalidField('/messages', 'unknown', msg('ticket.noSuchMessage', { seq }));
  return events.filter(
    (event) =>
      picked.includes(event) ||
      event === standingAnswer(old, events) ||
      ['acknowledged', 'triaged', 'merged'].includes(event.kind),
  );
};

const standingAnswer = (ticket: TicketRecord, events: TicketEvent[]): TicketEvent | undefined =>
  isUnresolved(ticket)
    ? undefined
    : events.find((event) => isAnswer(event) && event.at === ticket.milestones.resolvedAt);

const messageOf = (event: TicketEvent): CommandBodies['messages'] => ({
  text: String(event.data.text ?? event.data.summary ?? ''),
  attachments: attachmentsOf(event),
});

const localeOf = async ({ deps, scope }: Refiling, { customer }: TicketRecord): Promise<Locale> =>
  readerLocale(await deps.store.registers.get(scope, 'customers', customer));

const channelOf = (name: unknown): (typeof messageChannels)[number] =>
  messageChannels.find((one) => one === name) ?? 'email';

const customerMessageOf = (
  event: TicketEvent,
  requester: string,
): CommandBodies['record-customer-message'] => {
  const { data, actor } = event;
  const from = String(data.from ?? (actor.kind === 'customer' ? actor.name : undefined) ?? requester);
  return { ...messageOf(event), channel: channelOf(data.channel ?? data.via), from };
};

/**
 * Copies what a duplicate's requester wrote, and lets them follow the new ticket. If they may not be one of the new
 * customer's people, their words become internal notes instead.
 */
const takeAlong = async (
  refiling: Refiling,
  ticket: TicketRecord,
  merge: TicketEvent,
  give: Give,
): Promise<void> => {
  const { deps, scope, body } = refiling;
  const duplicate = (await deps.store.tickets.get(scope, String(merge.data.ticket)))?.record;
  if (!duplicate) return;
  const { no, title, description, requester, channel } = duplicate;
  const email = requester.email?.toLowerCase();
  const isRequester =
    email === ticket.requester.email?.toLowerCase() && requester.name === ticket.requester.name;
  const isTheirs =
    isRequester ||
    ticket.customer === duplicate.customer ||
    (await isListedFor(deps.store, ticket.customer, duplicate));
  const stepOf = (part: number | string): Step => ({
    seq: `${no}/${part}`,
    at: merge.at,
    actor: scope.actor,
  });
  const copy = (seq: number, message: CommandBodies['record-customer-message']): Promise<void> =>
    isTheirs && body.messages.includes(1)
      ? give('record-customer-message', stepOf(seq), message)
      : give('updates', stepOf(seq), {
          text: message.text,
          attachments: message.attachments,
          visibility: 'internal',
        });
  if (!isTheirs) {
    const text = contextMessages(await localeOf(refiling, ticket))('refile.stranger', {
      no,
      name: requester.name,
    });
    await give('updates', stepOf('stranger'), { text, visibility: 'internal' });
  }
  for (const event of await eventsOf(refiling, no)) {
    if (event.kind === 'opened') {
      const [text, attachments] = [`${title}\n\n${description}`, await filesOf(deps.store, scope, duplicate)];
      await copy(event.seq, { text, attachments, channel: channelOf(channel), from: requester.name });
    } else if (event.kind === 'message-received')
      await copy(event.seq, customerMessageOf(event, requester.name));
    else if (event.kind === 'merged') await takeAlong(refiling, ticket, { ...event, at: merge.at }, give);
  }
  if (isTheirs && email && !isRequester) await give('cc', stepOf('cc'), { add: [email] });
};

/** Each step keeps its time, so a response or an answer that was in time still is. */
export const copySteps = async (
  refiling: Refiling,
  ticket: TicketRecord,
  events: TicketEvent[],
): Promise<TicketRecord> => {
  const { deps, scope, old, body } = refiling;
  let current = ticket;
  const give: Give = async (name, { seq, at, actor }, command) => {
    const head = {
      id: `refile/${seq}`,
      // An event's actor was copied from its command.
      actor: actor as Actor,
      receivedAt: at,
      requestId: scope.requestId,
      copied: true,
    } as const;
    current = await giveCommand(deps, current, envelopeOf(name, head, command));
  };
  for (const event of events) {
    const { kind, visibility } = event;
    const asAgent = { ...event, actor: scope.actor };
    const isPicked = body.messages.includes(event.seq);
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
      await give('record-customer-message', asAgent, customerMessageOf(event, ticket.requester.name));
    } else if (kind === 'merged') {
      await takeAlong(refiling, ticket, event, give);
    } else if (event === standingAnswer(old, events) && current.next.includes('answer')) {
      const locale = await localeOf(refiling, ticket);
      await give(
        'answer',
        event,
        isPicked ? messageOf(event) : { text: contextMessages(locale)('refile.answered') },
      );
    } else if (isPicked && (kind === 'update-posted' || kind === 'note-added' || isAnswer(event))) {
      await give('updates', event, { ...messageOf(event), visibility });
    }
  }
  if (old.assignee)
    await give('assign', { seq: 0, at: deps.now(), actor: scope.actor }, { assignee: old.assignee });
  return current;
};
