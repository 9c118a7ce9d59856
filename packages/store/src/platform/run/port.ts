/**
 * Runs: a contract was amended or a calendar changed, and the open tickets it concerns go on under the new terms. A run
 * and its items are stored with the change itself; whoever carries them out leases them, so several can.
 */

import type { Calendar, HolidaySetYear } from '@perennial/domain/contracts/calendar/rules';
import type { CalendarFile } from '@perennial/domain/contracts/calendar/schema';
import type { ClockKind } from '@perennial/domain/contracts/sla/policy/rules';
import type { CommandBodies } from '@perennial/domain/desk/ticket/commands/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Level } from '@perennial/domain/desk/ticket/rules';
import type { Actor } from '@perennial/domain/scope/rules';
import type { NewContract } from '../../contracts/contract/port.ts';

export type RunReason = CommandBodies['retarget']['reason'];

/** One clock whose due instant moves; `null` while it is paused, or where it does not run before or after. */
export type ClockMove = {
  clock: string;
  kind: ClockKind;
  level: Level;
  oldDueAt: number | null;
  newDueAt: number | null;
};

/** A ticket with the clocks that move. */
export type RunTarget = { ticket: string; customer: string; contract: string; clocks: ClockMove[] };

export type RunItem = RunTarget & {
  state: 'planned' | 'done' | 'failed';
  error?: string;
  /** Why nothing had to be done. */
  note?: string;
};

export type RunHead = {
  id: string;
  tenant: string;
  reason: RunReason;
  /** `contract/acme-2026` or `calendar/cn-office`: what was changed. */
  source: string;
  /** The versions that were made; open tickets of these contracts are looked at. */
  contracts: { id: string; customer: string; version: number }[];
  /** In which its instants are shown. */
  timeZone: string;
  actor: Actor;
  requestId: string;
  createdAt: number;
  /** Nothing is done before this instant. */
  effectiveFrom: number;
  /** The tickets whose breaches since `effectiveFrom` the customer's owner has agreed to withdraw. */
  withdraws?: string[];
  startedAt?: number;
  endedAt?: number;
};

/** Counts are of tickets. */
export type Run = RunHead & {
  state: 'waiting' | 'running' | 'done';
  total: number;
  done: number;
  failed: number;
};

export type NewRun = Pick<
  RunHead,
  'id' | 'reason' | 'source' | 'contracts' | 'timeZone' | 'effectiveFrom' | 'withdraws'
> & {
  /** In the order they are to be done. */
  items: RunTarget[];
};

/** New versions, each one higher than the last the caller has seen, and the run they bring about. */
export type Amendment = {
  holidays?: readonly HolidaySetYear[];
  calendar?: { calendar: Calendar; file: CalendarFile };
  contracts: Omit<NewContract, 'reason'>[];
  run?: NewRun;
  /** Needed unless every version is a first one and no notice is among them. */
  reason: string | undefined;
};

/** What it takes to say how other terms would move a ticket's clocks. */
export type OpenTicket = Pick<
  TicketRecord,
  | 'no'
  | 'customer'
  | 'module'
  | 'level'
  | 'group'
  | 'state'
  | 'hold'
  | 'openedAt'
  | 'contract'
  | 'clocks'
  | 'milestones'
>;

/** An unfinished run. `round` is the highest so far, 0 before it has begun; `open` counts items still to be done. */
export type RunJob = RunHead & {
  round: number;
  open: number;
  failed: string[];
  attempts: number;
  /** When the first open item can be leased; 0 if there is none. */
  nextItemAt: number;
};

/** A leased item. */
export type RunTask = {
  id: string;
  run: RunHead;
  ticket: string;
  contract: string;
  clocks: ClockMove[];
  round: number;
  attempts: number;
};
