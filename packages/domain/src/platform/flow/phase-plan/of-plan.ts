/** Derives each phase's business hours from the plan and the customer's contract. */
import { hoursOf } from '../../../contracts/contract/hours/normalize.ts';
import type { HoursRef } from '../../../contracts/contract/rules.ts';
import type { Hours } from '../../../contracts/sla/policy/rules.ts';
import type { PhaseHours, PhasePlan } from './rules.ts';

/** `people`: staff working hours. `versionOf`: the calendar version pinned with the plan. */
export type KnownHours = { people: Hours; versionOf: (calendar: string) => number | undefined };

const pinned = (configured: HoursRef, { versionOf }: KnownHours): Hours =>
  configured.kind === 'calendar'
    ? { kind: 'calendar', id: configured.id, version: configured.version ?? versionOf(configured.id) ?? 0 }
    : configured;

type PhasePlans<P extends string> = Partial<Record<P, PhasePlan>>;

/**
 * `waiting`: phases that wait for people, with their default working days (if absent, the default duration applies).
 * Phases missing from the result count 24x7.
 */
export const phaseHours = <P extends string>(
  phases: readonly P[],
  configured: PhasePlans<P>,
  waiting: Partial<Record<P, { workingDays?: number }>>,
  known: KnownHours,
): Partial<Record<P, PhaseHours>> => {
  const all: Partial<Record<P, PhaseHours>> = {};
  for (const phase of phases) {
    const { plannedMs, workingDays, hours } = configured[phase] ?? {};
    const days = workingDays ?? (plannedMs === undefined ? waiting[phase]?.workingDays : undefined);
    const usesWorkingHours = waiting[phase] !== undefined || workingDays !== undefined;
    const defaultHours = usesWorkingHours ? known.people : undefined;
    const by = hours === undefined ? defaultHours : pinned(hoursOf(hours), known);
    if (by && (by.kind !== '24x7' || days !== undefined))
      all[phase] = { hours: by, ...(days === undefined ? {} : { workingDays: days }) };
  }
  return all;
};

/** The plan's phase durations in ms. Working days count as 24 h until the calendar resolves them. */
export const configuredMs = <P extends string>(
  phases: readonly P[],
  configured: PhasePlans<P>,
): Partial<Record<P, number>> => {
  const all: Partial<Record<P, number>> = {};
  for (const phase of phases) {
    const { plannedMs, workingDays } = configured[phase] ?? {};
    if (plannedMs !== undefined) all[phase] = plannedMs;
    else if (workingDays !== undefined) all[phase] = workingDays * 86_400_000;
  }
  return all;
};

/**
 * Finds waiting phases with a `plannedMs` of a day or more and no `hours`: 24 business hours last several days, which
 * is rarely intended. Returns the probably intended working days.
 */
export const daysInMs = <P extends string>(
  phases: readonly P[],
  configured: PhasePlans<P>,
  waiting: Partial<Record<P, unknown>>,
): { phase: P; workingDays: number }[] =>
  phases.flatMap((phase) => {
    const { plannedMs = 0, hours } = configured[phase] ?? {};
    const isIntended = waiting[phase] === undefined || hours !== undefined || plannedMs < 86_400_000;
    return isIntended ? [] : [{ phase, workingDays: Math.round(plannedMs / 86_400_000) }];
  });

/** `calendars` are the latest versions. Versions are consecutive from 1. */
export const calendarsKnown =
  (calendars: readonly { id: string; version: number }[]) =>
  (id: string, version = 1): boolean =>
    calendars.some((one) => one.id === id && version <= one.version);

export const unknownCalendars = <P extends string>(
  phases: readonly P[],
  configured: PhasePlans<P>,
  knows: (calendar: string, version?: number) => boolean,
): { phase: P; calendar: string }[] =>
  phases.flatMap((phase) => {
    const { hours } = configured[phase] ?? {};
    const ref = hours === undefined ? undefined : hoursOf(hours);
    return ref?.kind === 'calendar' && !knows(ref.id, ref.version) ? [{ phase, calendar: ref.id }] : [];
  });
