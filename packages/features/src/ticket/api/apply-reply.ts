/** Sends a saved reply and runs its actions, as ordinary commands of the caller. */
import { DomainError, invalidField } from '@perennial/domain/errors';
import type { RecordOf } from '@perennial/domain/record/define';
import { commaSeparated, fillReply, knownName } from '@perennial/domain/saved-reply/fill';
import type { savedReply } from '@perennial/domain/saved-reply/record';
import type { Scope } from '@perennial/domain/scope/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { legalFrom, listLimits, nextCommands } from '@perennial/domain/ticket/rules';
import { commandBodies, tag } from '@perennial/domain/ticket/schema';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import type { Locale } from '@perennial/messages/translate';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import type { Store } from '../../store.ts';
import { findTicket } from './find.ts';
import { type Posted, postedOf } from './posted.ts';
import { prepare } from './prepare.ts';
import { ticketSchema } from './responses.ts';
import { requireLive, sendCommand } from './send.ts';
import { approvalOf } from './views/pending-approval.ts';
import { readerOf } from './views/reader.ts';
import { ticketView } from './views/ticket.ts';

type SavedReply = RecordOf<typeof savedReply>;

const body = z.strictObject({
  ...commandBodies.answer.shape,
  reply: z
    .string()
    .max(40)
    .describe('Such as SR-1001. Its text is sent unless `text` or `attachments` is given'),
});

/** The reply's text with its variables filled in, and the customer's language. */
const fill = async (
  { registers }: Store,
  scope: Scope,
  ticket: TicketRecord,
  reply: SavedReply,
): Promise<{ text: string; locale: Locale }> => {
  const [customer, module, agent] = await Promise.all([
    registers.get(scope, 'customers', ticket.customer),
    registers.get(scope, 'modules', ticket.module),
    registers.get(scope, 'people', scope.actor.id),
  ]);
  const locale = customer?.locale ?? 'zh-CN';
  const text = fillReply(reply.text, {
    requester: ticket.requester.name,
    agent: agent?.name ?? '',
    ticket: ticket.no,
    title: ticket.title,
    customer: customer?.name ?? '',
    site: knownName(ticket, 'site', ticket.context.siteName),
    module: knownName(ticket, 'module', (locale === 'zh-CN' ? module?.nameZh : undefined) ?? module?.name),
  });
  return { text, locale };
};

/** The commands after the message. Throws if one would be refused, because a sent message cannot be recalled. */
const actionsOf = (
  { title, tags, assignee, action }: SavedReply,
  ticket: TicketRecord,
  locale: Locale,
): Posted[] => {
  const actions: Posted[] = [];
  const { data: add } = z.array(tag).safeParse(commaSeparated(tags));
  if (!add || new Set([...add, ...(ticket.tags ?? [])]).size > listLimits.tags)
    throw invalidField('/reply', 'tags', msg('ticket.replyTags', { title, max: listLimits.tags }));
  if (add.length > 0) actions.push(postedOf('tag', { add }));
  if (assignee && assignee !== ticket.assignee) actions.push(postedOf('assign', { assignee }));
  if (action !== 'hold' || ticket.hold?.on === 'customer') return actions;
  // A ticket on hold cannot be acknowledged, and its paging would go on.
  if (ticket.state === 'new' && ticket.milestones.acknowledgedAt === undefined)
    actions.push(postedOf('acknowledge', {}));
  if (ticket.state !== 'new' && !legalFrom.hold.includes(ticket.state))
    throw new DomainError(
      'ticket.illegalTransition',
      msg('ticket.replyCannotHold', { title, ticketState: ticket.state }),
      { allowed: nextCommands(ticket) },
    );
  return [
    ...actions,
    postedOf('hold', { on: 'customer', reason: mailMessages(locale)('ticket.awaitingReply') }),
  ];
};

export const applyReplyRoute: Routes = (app, deps) => {
  const { store, urls } = deps;
  route(app, {
    method: 'post',
    path: '/v1/tickets/:no/apply-reply',
    permission: 'command:updates',
    summary: 'Send a saved reply to the customer, and run its actions',
    description: 'With an Idempotency-Key, a retry is safe for 30 days, and runs only the missing actions.',
    tag: 'Ticket commands',
    keyed: true,
    body,
    response: ticketSchema,
    handle: async (c, { readBody }) => {
      const { scope, receivedAt } = c.var;
      const { record, archived } = await findTicket(store, scope, c.req.param('no'));
      const { reply: no, ...given } = await readBody();
      requireLive(archived);
      const reply = await store.savedReplies.get(scope, no);
      if (reply?.state !== 'active')
        throw invalidField('/reply', 'unknown', msg('ticket.replyUnavailable', { no }));
      const { text, locale } = await fill(store, scope, record, reply);
      const message = given.text || given.attachments?.length ? given : { ...given, text };
      const commands = [
        reply.action === 'answer'
          ? postedOf('answer', message)
          : postedOf('updates', { ...message, visibility: 'public' }),
        ...actionsOf(reply, record, locale),
      ];
      const steps = await Promise.all(
        commands.map(async (posted) => ({ posted, prepared: await prepare(store, scope, posted) })),
      );
      const caller = { scope, receivedAt, key: idempotencyKey(c) };
      // Mail and chat open every ticket as an incident. The workflow refuses to make a question of a P1.
      if (reply.action === 'answer' && record.type === 'incident' && record.state === 'new') {
        const retype = { type: 'question', reason: mailMessages(locale)('ticket.answeredDirectly') } as const;
        steps.unshift({
          posted: postedOf('retype', retype),
          prepared: { name: 'retype', body: { ...retype, seenSeq: given.seenSeq } },
        });
      }
      let after = record;
      for (const { posted, prepared } of steps)
        after = await sendCommand(deps, caller, record, posted, prepared);
      const [reader, approval] = await Promise.all([
        readerOf(deps, scope, [after]),
        approvalOf(store, scope, after),
      ]);
      return c.json(ticketView(after, scope, { ...reader, approval }, urls));
    },
  });
};
