/** One POST per command. */

import { DomainError } from '@perennial/domain/errors';
import { mayCommandOn } from '@perennial/domain/ticket/access';
import { type PostedCommand, postedCommands } from '@perennial/domain/ticket/rules';
import { commandBodies } from '@perennial/domain/ticket/schema';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { requestKeyDays } from '@perennial/store/core/expiry';
import type { Routes } from '../../api-deps.ts';
import { refuseOwnFix } from '../../approval/actions/fix-terms.ts';
import { requirePerson } from '../../approval/api/index.ts';
import { findTicket } from './find.ts';
import { postedOf } from './posted.ts';
import { prepare } from './prepare.ts';
import { ticketSchema } from './responses.ts';
import { requireLive, sendCommand } from './send.ts';
import { approvalOf } from './views/pending-approval.ts';
import { readerOf } from './views/reader.ts';
import { ticketView } from './views/ticket.ts';

const summaries: Record<PostedCommand, string> = {
  'acknowledge': 'Acknowledge a ticket',
  'triage': 'Classify a ticket',
  'assign': 'Assign a ticket to a person or group',
  'respond': 'Send the first response, with a plan',
  'answer': 'Answer a question and resolve it',
  'retype': 'Change a ticket’s type. The customer is notified',
  'set-fields': 'Set a ticket’s request type or custom fields. An empty value removes one',
  'correct': 'Correct or confirm a ticket’s details. A requester can only answer its open questions',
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
  'tag': 'Add or remove tags',
  'watch': 'Add or remove staff who watch a ticket',
  'cc': 'Add or remove email addresses that get a ticket’s public mail',
  'link': 'Link two tickets',
  'unlink': 'Remove the link between two tickets',
  'major-incident': 'Add a ticket to a major incident, or remove it',
  'merge': 'Merge a duplicate into another ticket of the same customer',
};

const commandRoute =
  (name: PostedCommand): Routes =>
  (app, deps) => {
    const { store, now, urls } = deps;
    route(app, {
      method: 'post',
      path: `/v1/tickets/:no/${name}`,
      ...(name === 'set-fields' && { record: 'ticket/:no', byWorkflow: true }),
      permission: `command:${name}`,
      summary: summaries[name],
      description: `An Idempotency-Key makes a retry safe for ${requestKeyDays} days, unless the command was refused.`,
      tag: 'Ticket commands',
      keyed: true,
      body: commandBodies[name],
      response: ticketSchema,
      handle: async (c, { readBody, checkVersion }) => {
        const { scope, receivedAt } = c.var;
        const { record, archived } = await findTicket(store, scope, c.req.param('no'));
        if (!mayCommandOn(scope, name, record))
          throw new DomainError('auth.forbidden', msg('ticket.requesterOnly', { no: record.no }));
        // Where signatures are due the workflow says which.
        if (name === 'approve' && record.pendingApproval?.no === undefined) requirePerson(scope);
        const key = idempotencyKey(c);
        const posted = postedOf(name, await readBody());
        requireLive(archived);
        if (posted.name === 'approve' && posted.body.verdict === 'approve')
          await refuseOwnFix(store, scope, record);
        const expectedSeq = (await checkVersion()) ? record.seq : undefined;
        const prepared = await prepare(store, scope, posted);
        const after = await sendCommand(
          deps,
          { scope, receivedAt, key, expectedSeq },
          record,
          posted,
          prepared,
        );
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
