/** One POST per command. */

import { type PostedCommand, postedCommands } from '@perennial/domain/desk/ticket/rules';
import { commandBodies } from '@perennial/domain/desk/ticket/schema';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { requestKeyDays } from '@perennial/store/core/expiry';
import type { Routes } from '../../../api-deps.ts';
import { reviewWords } from '../../inbound/actions/review.ts';
import { checkCaller, checkOwnFix } from './check-caller.ts';
import { findTicket } from './find.ts';
import { postedOf } from './posted.ts';
import { prepare } from './prepare.ts';
import { ticketSchema } from './responses.ts';
import { requireLive, sendCommands } from './send.ts';
import { viewAfterCommand } from './view-after-command.ts';

const summaries: Record<PostedCommand, string> = {
  'acknowledge': 'Acknowledge a ticket',
  'triage': 'Classify a ticket',
  'assign': 'Assign a ticket to a person or group',
  'respond': 'Send the first response, with a plan',
  'answer': 'Resolve a ticket by its answer',
  'retype': 'Change a ticket’s type',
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
  'rate': 'Rate a ticket that was accepted or closed, or correct its rating',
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
    const { store } = deps;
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
      handle: async (c, { readBody, checkVersion, respond }) => {
        const { scope, receivedAt } = c.var;
        const { record, archived } = await findTicket(store, scope, c.req.param('no'));
        checkCaller(scope, record, name);
        const key = idempotencyKey(c);
        const posted = postedOf(name, await readBody());
        requireLive(archived);
        await checkOwnFix(store, scope, record, posted);
        const expectedSeq = (await checkVersion()) ? record.seq : undefined;
        const prepared = await prepare(store, scope, posted);
        const caller = { scope, receivedAt, key, expectedSeq };
        const after = await sendCommands(deps, caller, record, posted, [prepared]);
        if (prepared.name === 'messages')
          await reviewWords(deps, scope, after, {
            id: key ?? scope.requestId,
            text: prepared.body.text,
            receivedAt,
          });
        return respond(await viewAfterCommand(deps, scope, after));
      },
    });
  };

export const commandRoutes: Routes = (app, deps) => {
  for (const name of postedCommands) commandRoute(name)(app, deps);
};
