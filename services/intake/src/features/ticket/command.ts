/** One POST per command: the body is checked here, and the workflow decides whether the command is allowed. */

import { randomUUID } from 'node:crypto';
import { DomainError, httpStatus } from '@perennial/domain/errors';
import { isCustomerRole } from '@perennial/domain/scope/rules';
import type { AnyEnvelope } from '@perennial/domain/ticket/commands/rules';
import { type PostedCommand, postedCommands } from '@perennial/domain/ticket/rules';
import { commandBodies } from '@perennial/domain/ticket/schema';
import { msg } from '@perennial/messages/message';
import { readBody } from '@perennial/service-kit/body';
import { bodyHash, idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { requestKeyDays } from '@perennial/store/core/expiry';
import { envelopeOf } from '@perennial/use-cases/ticket/envelope';
import { giveCommand } from '@perennial/use-cases/ticket/give-command';
import type { Routes } from '../../deps.ts';
import { requirePerson } from '../approval/index.ts';
import { checkNames } from './check-names.ts';
import { findTicket } from './find.ts';
import { ticketSchema } from './responses.ts';
import { approvalOf } from './views/pending-approval.ts';
import { readerOf } from './views/reader.ts';
import { ticketView } from './views/ticket.ts';

/** A refused command changed nothing, so its key is released. After a timeout the command may have been applied. */
const isRefusal = (e: unknown): boolean => e instanceof DomainError && httpStatus[e.code] < 500;

const summaries: Record<PostedCommand, string> = {
  'acknowledge': 'Acknowledge a ticket',
  'triage': 'Classify a ticket',
  'assign': 'Assign a ticket to a person or group',
  'respond': 'Send the first response, with a plan',
  'start': 'Start work on a ticket',
  'workaround': 'Record a workaround',
  'updates': 'Add a public update or an internal note',
  'messages': 'Add a customer message. From staff, it becomes a public update',
  'record-customer-message': 'Record a customer message received by phone or elsewhere',
  'mark-read': 'Mark the customer’s messages on a resolved ticket as read, so that it closes automatically',
  'hold': 'Put a ticket on hold',
  'resume': 'Resume a ticket that is on hold',
  'priority': 'Change a ticket’s priority',
  'propose-fix': 'Submit a fix for approval or verification',
  'approve': 'Approve or reject a fix',
  'verify': 'Record verification results',
  'rollback': 'Confirm that a failed fix was rolled back',
  'accept': 'Accept the solution as the customer',
  'close': 'Close a resolved ticket',
  'reopen': 'Reopen a ticket',
  'cancel': 'Cancel a ticket',
  'attach-clock': 'Start an additional clock',
  'stop-clock': 'Stop an additional clock',
  'log-work': 'Log time spent',
};

/** Staff cannot speak as the customer by accident: that takes `record-customer-message`. */
const asItsAuthor = (envelope: AnyEnvelope): AnyEnvelope =>
  envelope.name === 'messages' && !isCustomerRole(envelope.actor.role)
    ? { ...envelope, name: 'updates', body: { text: envelope.body.text, visibility: 'public' } }
    : envelope;

const commandRoute =
  (name: PostedCommand): Routes =>
  (app, { store, command, now, urls }) => {
    route(app, {
      method: 'post',
      path: `/v1/tickets/:no/${name}`,
      permission: `command:${name}`,
      summary: summaries[name],
      description: `An Idempotency-Key makes a retry safe for ${requestKeyDays} days, unless the command was refused.`,
      tag: 'Ticket commands',
      keyed: true,
      body: commandBodies[name],
      response: ticketSchema,
      handle: async (c) => {
        const { scope, receivedAt } = c.var;
        const { record, archived } = await findTicket(store, scope, c.req.param('no'));
        // Where signatures are due the workflow says which.
        if (name === 'approve' && record.pendingApproval?.no === undefined) requirePerson(scope);
        const key = idempotencyKey(c);
        const body = await readBody(c, commandBodies[name]);
        if (archived)
          throw new DomainError('ticket.archived', msg('ticket.archived'), {
            allowed: [],
          });
        await checkNames(store, scope, body);
        const id = key === undefined ? randomUUID() : `${name}:${key}`;
        const claim = [scope, `${record.no}/${id}`, bodyHash(body)] as const;
        if (key !== undefined) await store.tickets.claimKey(...claim, record.no);
        const after = await giveCommand(
          { store, command, now },
          record,
          asItsAuthor(
            envelopeOf(name, { id, actor: scope.actor, receivedAt, requestId: scope.requestId }, body),
          ),
        ).catch(async (e: unknown) => {
          if (key !== undefined && isRefusal(e)) await store.tickets.releaseKey(...claim);
          throw e;
        });
        const [reader, approval] = await Promise.all([
          readerOf({ store, now }, scope, [after]),
          approvalOf(store, scope, after),
        ]);
        return c.json(ticketView(after, scope, { ...reader, approval }, urls));
      },
    });
  };

export const commandRoutes: Routes = (app, deps) => {
  for (const name of postedCommands) commandRoute(name)(app, deps);
};
