/** Sends a saved reply and runs its actions, as ordinary commands of the caller. */

import { fillReply, knownName } from '@perennial/domain/desk/saved-reply/fill';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { commandBodies } from '@perennial/domain/desk/ticket/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { localName } from '@perennial/messages/format/name';
import { readerLocale } from '@perennial/messages/translate';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import type { Store } from '../../../store.ts';
import { findSavedReply, type SavedReply } from './action/macro.ts';
import { runAction } from './action/run.ts';
import { findTicket } from './find.ts';
import type { Caller } from './posted.ts';
import { ticketSchema } from './responses.ts';
import { commandIdOf, requireLive } from './send.ts';
import { viewAfterCommand } from './view-after-command.ts';

const body = z.strictObject({
  ...commandBodies.answer.shape,
  reply: z
    .string()
    .max(40)
    .describe('Such as SR-1001. Its text is sent unless `text` or `attachments` is given'),
});

/** The reply's text with its variables filled in. */
const fill = async (
  { registers }: Store,
  scope: Scope,
  ticket: TicketRecord,
  reply: SavedReply,
): Promise<string> => {
  const [customer, module, agent] = await Promise.all([
    registers.get(scope, 'customers', ticket.customer),
    registers.get(scope, 'modules', ticket.module),
    registers.get(scope, 'people', scope.actor.id),
  ]);
  const locale = readerLocale(customer);
  return fillReply(reply.text, {
    requester: ticket.requester.name,
    agent: agent?.name ?? '',
    ticket: ticket.no,
    title: ticket.title,
    customer: customer?.name ?? '',
    site: knownName(ticket, 'site', ticket.context.siteName),
    module: knownName(ticket, 'module', module && localName(module, locale)),
  });
};

/** Earlier releases sent the message as a command of its own, whose idempotency key is still valid. */
const wasSentAlone = async (
  store: Store,
  caller: Caller,
  { tenant, no }: TicketRecord,
  { action }: SavedReply,
): Promise<boolean> =>
  caller.key !== undefined &&
  (await store.appliedCommands.has(
    ticketWorkflowId(tenant, no),
    commandIdOf(action === 'answer' ? 'answer' : 'updates', caller),
  ));

export const applyReplyRoute: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'post',
    path: '/v1/tickets/:no/apply-reply',
    permission: 'command:updates',
    summary: 'Send a saved reply to the customer, and run its actions',
    description: 'With an Idempotency-Key, a retry is safe for 30 days.',
    tag: 'Ticket commands',
    keyed: true,
    body,
    response: ticketSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      const { record, archived } = await findTicket(store, scope, c.req.param('no'));
      const { reply: no, ...given } = await readBody();
      requireLive(archived);
      const reply = await findSavedReply(store, scope, no);
      const caller = { scope, receivedAt, key: idempotencyKey(c) };
      if (await wasSentAlone(store, caller, record, reply))
        return respond(await viewAfterCommand(deps, scope, record));
      const hasContent = given.text || given.attachments?.length;
      const text = hasContent ? given.text : await fill(store, scope, record, reply);
      const after = await runAction(deps, {
        caller,
        ticket: record,
        steps: [{ command: 'reply', body: { ...given, text, macro: no } }],
      });
      return respond(await viewAfterCommand(deps, scope, after));
    },
  });
};
