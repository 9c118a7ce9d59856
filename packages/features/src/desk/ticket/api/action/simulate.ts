/** Runs an action through the ticket reducer in this process, and stores nothing. */
import { actionRefusal, apply, planRequestsOf } from '@perennial/definitions/desk/ticket/forecast';
import { planClock } from '@perennial/domain/contracts/sla/plan';
import type { AnyEnvelope } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { DomainError } from '@perennial/domain/errors';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import { workflowStateOf } from '../../queries/workflow-state.ts';
import { findTicket } from '../find.ts';
import type { SendDeps } from '../send.ts';
import { type Action, runAction } from './run.ts';

export type TicketChange = { before: TicketRecord; after: TicketRecord; events: TicketEvent[] };

const changeBy = async (
  { store, now }: SendDeps,
  scope: Scope,
  before: TicketRecord,
  envelope: AnyEnvelope,
): Promise<TicketChange> => {
  const events = await everyItem((page) => store.tickets.timeline(scope, before.no, page));
  const carried = await workflowStateOf(store, scope, before, { events });
  if (!carried) throw new DomainError('ticket.archived', msg('ticket.archived'), { allowed: [] });
  const refused = actionRefusal(carried, envelope);
  if (refused) throw new DomainError(refused.code, refused, refused.details);

  const at = now();
  let state = apply(carried, { type: 'command', envelope }, at);
  while (state.toPlan.length > 0) {
    const requests = planRequestsOf(state, at);
    const hours = requests.map((request) => request.hours);
    const calendars = await store.calendars.lookup(scope.tenant, hours);
    const plans = requests.map((request) => planClock(request, calendars));
    state = apply(state, { type: 'planned', requests, plans }, at);
  }
  return { before, after: state.record, events: state.events };
};

/** Returns one change for each ticket that the action touches. It throws what the action would. */
export const simulateAction = async (deps: SendDeps, action: Action): Promise<TicketChange[]> => {
  const { store } = deps;
  const { ticket, caller } = action;
  const changes = new Map<string, TicketChange>();
  const command: SendDeps['command'] = async (workflowId, envelope) => {
    const no = workflowId.slice(workflowId.lastIndexOf('/') + 1);
    const before = no === ticket.no ? ticket : (await findTicket(store, caller.scope, no)).record;
    changes.set(no, await changeBy(deps, caller.scope, before, envelope));
  };
  const tickets: typeof store.tickets = {
    ...store.tickets,
    get: async (scope, no) => {
      const record = changes.get(no)?.after;
      return record ? { record, archived: false } : store.tickets.get(scope, no);
    },
    claimKey: () => Promise.resolve(true),
    releaseKey: () => Promise.resolve(),
  };
  await runAction({ ...deps, command, store: { ...store, tickets } }, action);
  return [...changes.values()];
};
