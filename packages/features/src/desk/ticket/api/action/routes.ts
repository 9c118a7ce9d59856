import { actionBody, previewBody } from '@perennial/domain/desk/ticket/action';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import { requestKeyDays } from '@perennial/store/core/expiry';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import retry, { type Options } from 'p-retry';
import type { Routes } from '../../../../api-deps.ts';
import { findTicket } from '../find.ts';
import { ticketSchema } from '../responses.ts';
import { commandIdOf, requireLive, type SendDeps } from '../send.ts';
import { viewAfterCommand } from '../view-after-command.ts';
import { planOf, planSchema } from './plan.ts';
import { type Action, actionName, runAction } from './run.ts';

/** The workflow may be ahead of the store by one write. */
const afterConflict: Options = {
  retries: 3,
  minTimeout: 100,
  shouldRetry: ({ error }) => error instanceof DomainError && error.code === 'revision.conflict',
};

/** The workflow takes the action only in the state that was planned. After a change, the plans are compared again. */
const runAsPlanned = async (deps: SendDeps, action: Action, planId: string): Promise<TicketRecord> => {
  const { store } = deps;
  const { caller, steps } = action;
  const { tenant, no } = action.ticket;
  return retry(async (attempt) => {
    const ticket = attempt === 1 ? action.ticket : (await findTicket(store, caller.scope, no)).record;
    const isRepeat = await store.appliedCommands.has(
      ticketWorkflowId(tenant, no),
      commandIdOf(actionName, caller),
    );
    if (isRepeat) return runAction(deps, { caller, ticket, steps });
    const plan = await planOf(deps, { caller, ticket, steps });
    if (plan.id !== planId) throw new DomainError('ticket.planChanged', msg('ticket.planChanged'), { plan });
    return runAction(deps, { caller: { ...caller, plannedSeq: ticket.seq }, ticket, steps });
  }, afterConflict);
};

export const actionRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'post',
    path: '/v1/tickets/:no/actions/preview',
    permission: 'command:updates',
    summary: 'Get the plan of an action: its effects and its readers',
    description: 'It changes nothing, and is refused if the action would be.',
    tag: 'Ticket commands',
    body: previewBody,
    response: planSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      const { record: ticket, archived } = await findTicket(store, scope, c.req.param('no'));
      const { steps } = await readBody();
      requireLive(archived);
      return respond(await planOf(deps, { caller: { scope, receivedAt, key: undefined }, ticket, steps }));
    },
  });

  route(app, {
    method: 'post',
    path: '/v1/tickets/:no/actions',
    permission: 'command:updates',
    summary: 'Apply several steps whole or not at all, with one notification for each reader',
    description: `With an Idempotency-Key, a retry is safe for ${requestKeyDays} days. A 409 \`ticket.planChanged\` has the new plan in \`plan\`.`,
    tag: 'Ticket commands',
    keyed: true,
    body: actionBody,
    response: ticketSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      const { record: ticket, archived } = await findTicket(store, scope, c.req.param('no'));
      const { steps, planId } = await readBody();
      requireLive(archived);
      const action = { caller: { scope, receivedAt, key: idempotencyKey(c) }, ticket, steps };
      const after = await (planId === undefined
        ? runAction(deps, action)
        : runAsPlanned(deps, action, planId));
      return respond(await viewAfterCommand(deps, scope, after));
    },
  });
};
