/** Finds the clocks of an open ticket whose due times would change under new terms. Pure. */
import type { CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import { type ContractTerms, termsOfLevel } from '@perennial/domain/contracts/contract/rules';
import {
  beginClock,
  planRequestOf,
  resumed,
  retargetClock,
  wasBreachedBy,
} from '@perennial/domain/contracts/sla/clock/rules';
import { planClock } from '@perennial/domain/contracts/sla/plan';
import type { ClockPolicy, Hours } from '@perennial/domain/contracts/sla/policy/rules';
import { policyRefOf, startsWith } from '@perennial/domain/contracts/sla/policy/start/rules';
import type { Clock, Pause } from '@perennial/domain/contracts/sla/rules';
import type { ClockMove, OpenTicket } from '@perennial/store/platform/run/port';

type Due = number | null;

const isLive = (clock: Clock): boolean =>
  clock.stoppedAt === undefined && clock.state !== 'cancelled' && clock.state !== 'met';

/** All of the ticket's pauses that its clocks have recorded. */
const pausesIn = ({ clocks, hold }: OpenTicket): Pause[] => {
  const known = new Map<string, Pause>();
  for (const pause of clocks.flatMap((clock) => clock.pauses)) known.set(`${pause.on} ${pause.from}`, pause);
  if (hold && !known.has(`${hold.on} ${hold.since}`))
    known.set(`${hold.on} ${hold.since}`, { from: hold.since, on: hold.on, reason: hold.reason, by: '' });
  return [...known.values()].sort((a, b) => a.from - b.from);
};

const pausing = (clock: Clock, all: Pause[]): Clock => ({
  ...clock,
  pauses:
    clock.kind === 'regulatory'
      ? []
      : all.filter(
          (p) =>
            (p.on === 'resolved' || clock.pausesOn.includes(p.on)) &&
            (p.to === undefined || p.to > clock.startedAt),
        ),
});

/** A goal that the ticket has already reached needs no clock. */
const isMet = (goal: Clock['goal'], { milestones: m }: OpenTicket): boolean => {
  if (m.resolvedAt !== undefined) return true;
  if (goal === 'acknowledge') return m.acknowledgedAt !== undefined;
  if (goal === 'triage') return m.triagedAt !== undefined;
  if (goal === 'response') return m.respondedAt !== undefined;
  return goal === 'workaround' && m.workaroundAt !== undefined;
};

/** Breaches up to `keepsUntil` stay. Default: `now`. */
export type Outlook = { now: number; keepsUntil?: number | undefined; calendars: CalendarLookup };

const moveOf = (
  old: Clock | undefined,
  next: Clock | undefined,
  { now, calendars }: Outlook,
): ClockMove | undefined => {
  const shown = next ?? old;
  if (!shown) return undefined;
  const due = (clock: Clock): Due => planClock(planRequestOf(clock, now), calendars).dueAt;
  const [oldDueAt, newDueAt] = [old?.dueAt ?? null, next ? due(next) : null];
  const moves =
    old && next
      ? due(resumed(old, now)) !== due(resumed(next, now)) || oldDueAt !== newDueAt
      : (old ?? next) !== undefined;
  const { name, kind, level } = shown;
  return moves ? { clock: name, kind, level, oldDueAt, newDueAt } : undefined;
};

/** The reminder for the next public update keeps its start, and moves if its interval changes. */
const updateMove = (ticket: OpenTicket, terms: ContractTerms, outlook: Outlook): ClockMove | undefined => {
  const everyMs = termsOfLevel(terms, ticket.level).updateEveryMs;
  const old = ticket.clocks.find((clock) => clock.goal === 'update' && isLive(clock));
  if (!old) return undefined;
  return moveOf(old, everyMs === undefined ? undefined : { ...old, target: { ms: everyMs } }, outlook);
};

/** SLA clocks start when the ticket was opened; internal and supplier clocks start now. */
const begun = (policy: ClockPolicy, ticket: OpenTicket, terms: ContractTerms, now: number): Clock =>
  beginClock(policy, ticket.level, policy.kind === 'sla' ? ticket.openedAt : now, policyRefOf(terms));

export const impactOf = (ticket: OpenTicket, terms: ContractTerms, outlook: Outlook): ClockMove[] => {
  const policies = termsOfLevel(terms, ticket.level).clocks;
  const pauses = pausesIn(ticket);
  const stays = (clock: Clock): boolean =>
    clock.pinned ?? wasBreachedBy(clock, outlook.keepsUntil ?? outlook.now);
  const ofPolicies = policies.flatMap((policy) => {
    const old = ticket.clocks.find((clock) => clock.name === policy.name);
    if (old)
      return isLive(old) && !stays(old)
        ? (moveOf(
            old,
            pausing(retargetClock(old, policy, ticket.level, policyRefOf(terms)), pauses),
            outlook,
          ) ?? [])
        : [];
    if (!startsWith(policy, ticket.group) || isMet(policy.goal, ticket)) return [];
    return moveOf(undefined, pausing(begun(policy, ticket, terms, outlook.now), pauses), outlook) ?? [];
  });
  const dropped = ticket.clocks.filter(
    (clock) =>
      (clock.state === 'running' || clock.state === 'paused') &&
      clock.goal !== 'update' &&
      !stays(clock) &&
      !policies.some((p) => p.name === clock.name),
  );
  return [
    ...ofPolicies,
    ...dropped.flatMap((clock) => moveOf(clock, undefined, outlook) ?? []),
    ...[updateMove(ticket, terms, outlook) ?? []].flat(),
  ];
};

/**
 * Whether a live clock would get holiday data for another year. Such a ticket is retargeted even if no due date moves
 * now: it would otherwise stay provisional, and a later pause could move it onto a holiday that it does not know.
 */
export const gainsHolidayYears = (
  ticket: OpenTicket,
  terms: ContractTerms,
  calendars: CalendarLookup,
): boolean => {
  const yearsOf = (hours: Hours): readonly number[] =>
    (hours.kind === 'calendar' ? calendars(hours.id, hours.version)?.holidayYears : undefined) ?? [];
  return termsOfLevel(terms, ticket.level).clocks.some((policy) => {
    const old = ticket.clocks.find((clock) => clock.name === policy.name && isLive(clock));
    return old !== undefined && yearsOf(policy.hours).some((year) => !yearsOf(old.hours).includes(year));
  });
};
