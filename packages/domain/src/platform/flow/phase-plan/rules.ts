/** How long a phase of long-running work is planned to take, and in which hours that counts. */
import type { HoursRef } from '../../../contracts/contract/rules.ts';
import type { Hours } from '../../../contracts/sla/policy/rules.ts';

/** Same syntax as the hours of a contract's SLA clock. */
export type HoursInput = '24x7' | { calendar: string; version?: number } | HoursRef;

/**
 * A phase's duration, in ms of business time or in working days. `hours` defaults to working hours for phases that
 * wait for people, and to 24x7 for automated ones.
 */
export type PhasePlan = { plannedMs?: number; workingDays?: number; hours?: HoursInput };

/** With `workingDays`, the calendar determines the due time. */
export type PhaseHours = { hours: Hours; workingDays?: number };
