/** Stands in for the workflows: every ticket is played by the real reducer, and what it does is written to the store. */

import { actionRefusal } from '@perennial/definitions/desk/ticket/action';
import { isApplied } from '@perennial/definitions/desk/ticket/allow';
import { apply, initialState } from '@perennial/definitions/desk/ticket/apply';
import type { TicketInput } from '@perennial/definitions/desk/ticket/contract';
import { planRequestsOf } from '@perennial/definitions/desk/ticket/forecast';
import type { ReducerEvent, TicketState } from '@perennial/definitions/desk/ticket/state';
import { withCommandId } from '@perennial/definitions/platform/flow/command-ids';
import { planClock } from '@perennial/domain/contracts/sla/plan';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { DomainError } from '@perennial/domain/errors';
import { coded } from '@perennial/messages/message';
import type { Store } from '../store.ts';
import type { Given } from './world.ts';

const isInput = (value: unknown): value is TicketInput =>
  typeof value === 'object' && value !== null && 'record' in value && 'terms' in value;

export const reducerFlow = (store: Store, now: () => number) => {
  const states = new Map<string, TicketState>();
  /** Every command that was applied, by ticket. */
  const applications: { workflowId: string; id: string }[] = [];
  const begun = async (workflowId: string): Promise<TicketState | undefined> => {
    for (const row of await store.starts.lease(now(), 1, 1_000)) {
      if (isInput(row.input)) states.set(row.workflowId, initialState(row.input));
      await store.starts.done(row.id);
    }
    return states.get(workflowId);
  };
  const planned = async (state: TicketState): Promise<TicketState> => {
    const requests = planRequestsOf(state, now());
    const hours = requests.map((request) => request.hours);
    const calendars = await store.calendars.lookup(state.record.tenant, hours);
    const plans = requests.map((request) => planClock(request, calendars));
    return apply(state, { type: 'planned', requests, plans }, now());
  };
  const feed = async (workflowId: string, before: TicketState, what: ReducerEvent): Promise<TicketState> => {
    let state = withCommandId(before, apply(before, what, now()));
    while (state.toPlan.length > 0) state = await planned(state);
    state = apply(state, { type: 'flushing' }, now());
    const { record, events } = state;
    await store.tickets.flush({ workflowId, runId: 'run', record, events, archive: false });
    state = apply(state, { type: 'flushed', seq: record.seq }, now());
    states.set(workflowId, state);
    return state;
  };
  const take = async ({ workflowId, envelope }: Given): Promise<TicketRecord> => {
    const state = await begun(workflowId);
    if (!state) throw new DomainError('ticket.archived', coded({ message: 'there is no such workflow' }));
    if (isApplied(state, envelope)) return state.record;
    const no = actionRefusal(state, envelope);
    if (no) throw new DomainError(no.code, no, no.details);
    applications.push({ workflowId, id: envelope.id });
    return (await feed(workflowId, state, { type: 'command', envelope })).record;
  };
  let last: Promise<unknown> = Promise.resolve();
  /** One after the other: no command sees what another has half done. */
  const answer = (given: Given): Promise<TicketRecord> => {
    const turn = last.then(() => take(given));
    last = turn.catch(() => undefined);
    return turn;
  };
  /** Fires a ticket's timer. */
  const tick = async (workflowId: string): Promise<void> => {
    const state = await begun(workflowId);
    if (state) await feed(workflowId, state, { type: 'deadline' });
  };
  return { answer, applications, tick };
};
