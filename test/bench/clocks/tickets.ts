/** Tickets with three clocks each, stored and started as intake does it, without HTTP. */

import type { ClockPolicy } from '@perennial/domain/contracts/sla/policy/rules';
import type { Level } from '@perennial/domain/desk/ticket/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import { ticketWorkflowId } from '@perennial/temporal/ids';
import { startTicket } from '@perennial/temporal/start-ticket';
import { aPolicy, aTicket, someTerms } from '@perennial/testkit/flow/a-ticket';
import type { Desk } from './world.ts';

const day = 86_400_000;
export const tenant = 'clocks-bench';
export const scope: Scope = { tenant, actor: systemActor, requestId: 'bench' };

/** What one ticket is to say, and when. */
export type Deadline = { kind: 'clock-warning' | 'clock-breached'; at: number; level?: Level };
export type Planned = Deadline & { no: string };

/** Without warnings and so far ahead that nothing of it happens while anybody measures. */
const quiet = (name: ClockPolicy['goal'], days: number, kind: ClockPolicy['kind'] = 'sla'): ClockPolicy =>
  aPolicy(name, days * day, { kind, warnAtPct: [] });

/** A warning at 1 % leaves the due instant a hundred times as far away: each ticket says one thing. */
const loud = (openedAt: number, { kind, at }: Deadline): ClockPolicy =>
  kind === 'clock-breached'
    ? aPolicy('response', at - openedAt, { warnAtPct: [] })
    : aPolicy('response', (at - openedAt) * 100, { warnAtPct: [1] });

let opened = 0;

/** A ticket with three clocks. One of them brings `deadline`; without it, nothing is due for weeks. */
export const nextTicket = (deadline?: Deadline) => {
  const openedAt = Date.now();
  const response = deadline ? loud(openedAt, deadline) : quiet('response', 30);
  const clocks = [quiet('acknowledge', 20, 'ola'), response, quiet('resolution', 40)];
  const level = deadline?.level ?? 'P1';
  const base = someTerms();
  opened += 1;
  const { record, terms, event } = aTicket({
    tenant,
    level,
    openedAt,
    number: 1_000 + opened,
    terms: { ...base, levels: { ...base.levels, [level]: { clocks } } },
  });
  return {
    record,
    event,
    start: { workflowId: ticketWorkflowId(tenant, record.no), input: { record, terms } },
  };
};

/** Returns the ticket's number. */
export const openTicket = async ({ client, store }: Desk, deadline?: Deadline): Promise<string> => {
  const ticket = nextTicket(deadline);
  await store.tickets.open(scope, ticket);
  await store.starts.done(ticket.start.workflowId);
  await startTicket(client, { ...ticket.start, ...ticket.record });
  return ticket.record.no;
};
