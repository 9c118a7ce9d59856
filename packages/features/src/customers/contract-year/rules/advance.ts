/** The reducer of a contract year: its plan, its evidence and the time in; its next state and what to send out. */
import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Evidence, PlannedObligation } from '@perennial/domain/contracts/obligation/rules';
import { addDays, dateAt, earlier, includes, instantOn, spanOf } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import {
  type ContractYear,
  isPending,
  type NoticePolicy,
  type Obligation,
  obligationStates,
  type YearSummary,
} from '../rules.ts';
import { replan } from './replan.ts';

export type YearPlan = Pick<ContractYear, 'version' | 'timeZone' | 'notices'> & {
  /** Undefined if the term no longer has this year. */
  range: DateRange | undefined;
  obligations: readonly PlannedObligation[];
  /** Only if the vendor has entered the day. Otherwise a year is first planned when its records begin. */
  recordsFrom?: string | undefined;
};

export type NoticeKind = 'reminder' | 'overdue' | 'escalation';
export type Notice = { kind: NoticeKind; at: number; obligation: Obligation };

export type Advanced = {
  year: ContractYear;
  notices: Notice[];
  /** When something changes by time alone. Undefined once the year is closed. */
  nextAt: number | undefined;
};

/** How long a year that has ended waits for its last reports. */
const closingMs = 120 * dayMs;
const noticeHour = 9;

const overdueAt = (timeZone: string, { dueOn }: PlannedObligation): number =>
  instantOn(timeZone, addDays(dueOn, 1));

/** Those that are still to be sent, ascending. */
const noticesOf = (obligation: Obligation, policy: NoticePolicy, timeZone: string): Notice[] => {
  if (obligation.observed || !isPending(obligation)) return [];
  const { dueOn, notifiedUntil, escalatedAt } = obligation;
  const days: [NoticeKind, number][] = [
    ...policy.remindDaysBefore.map((before): [NoticeKind, number] => ['reminder', -before]),
    ['overdue', 1],
    ['escalation', policy.escalateAfterDays],
  ];
  return days
    .map(([kind, after]) => ({
      kind,
      obligation,
      at: instantOn(timeZone, addDays(dueOn, after), noticeHour),
    }))
    .filter(({ kind, at }) => escalatedAt === undefined && (kind === 'escalation' || at > notifiedUntil))
    .sort((a, b) => a.at - b.at);
};

/** A job's work and a version plan are for a given period. Other work makes up for what is overdue. */
const isPinned = ({ observed, kind }: Obligation): boolean => observed ?? kind === 'version-plan';

/**
 * Each piece completes at most one obligation: a pinned one of its own period, or else the oldest that waits for it. An
 * untracked obligation takes only evidence of its own period.
 */
const complete = (
  given: readonly Obligation[],
  evidence: readonly Evidence[],
  timeZone: string,
): Obligation[] => {
  const obligations = [...given];
  const used = new Set(given.map((one) => one.evidence?.id));
  for (const piece of evidence.toSorted((a, b) => a.at - b.at || a.id.localeCompare(b.id))) {
    if (!piece.kind || used.has(piece.id)) continue;
    const date = dateAt(timeZone, piece.about ?? piece.at);
    const waiting = obligations.filter(
      (one) =>
        one.kind === piece.kind &&
        (one.site === undefined || one.site === piece.site) &&
        (isPending(one) ? one.from <= date : one.state === 'untracked' && includes(one, date)),
    );
    const found = waiting.find((one) => isPinned(one) && includes(one, date)) ?? waiting[0];
    if (!found) continue;
    const late = piece.at >= overdueAt(timeZone, found) && found.state !== 'untracked';
    obligations[obligations.indexOf(found)] = {
      ...found,
      state: 'done',
      evidence: piece,
      ...(late && { late }),
    };
    used.add(piece.id);
  }
  return obligations;
};

/** Reopens an obligation whose evidence does not suffice by today's rules, such as an inconclusive health check. */
const rechecked = (obligation: Obligation, all: readonly Evidence[]): Obligation => {
  const { evidence, late: _, ...rest } = obligation;
  return all.some(({ id, kind }) => id === evidence?.id && kind === undefined)
    ? { ...rest, state: 'open' }
    : obligation;
};

/**
 * Follows the opening position. Nothing falls due before the records begin, but what is already overdue stays so.
 * `trackedOn` is the day on which the year was first planned.
 */
const withOpening = (
  obligation: Obligation,
  all: readonly Evidence[],
  {
    trackedOn,
    recordsFrom = trackedOn,
    today,
  }: { trackedOn: string; recordsFrom: string | undefined; today: string },
): Obligation => {
  const { evidence, late: _, ...rest } = obligation;
  const last = earlier(obligation.to, obligation.dueOn);
  if (evidence?.basis === 'entered' && !all.some(({ id }) => id === evidence.id))
    return { ...rest, state: last < trackedOn ? 'untracked' : 'open' };
  if (last < today || (obligation.state !== 'open' && obligation.state !== 'untracked')) return obligation;
  return { ...obligation, state: last < recordsFrom ? 'untracked' : 'open' };
};

export const summaryOf = (obligations: readonly Obligation[]): YearSummary => {
  const counts = Object.fromEntries(
    obligationStates.map((state) => [state, obligations.filter((one) => one.state === state).length]),
  ) as Record<Obligation['state'], number>;
  const next = obligations.find(isPending);
  return {
    ...counts,
    late: obligations.filter(({ late }) => late).length,
    next: next && { kind: next.kind, dueOn: next.dueOn, owner: next.owner },
  };
};

/** `evidence` is that of this year, up to `now`. Repeating a call with its own result changes nothing. */
export const advanceYear = (
  old: ContractYear,
  plan: YearPlan,
  evidence: readonly Evidence[],
  now: number,
): Advanced => {
  const { range, version, timeZone, notices: policy } = plan;
  const { from, to } = range ?? old;
  const { endsAt } = spanOf(timeZone, { from, to });
  // Only an extension of the term reopens a year.
  if (old.closedAt !== undefined && (!range || now >= endsAt))
    return { year: old, notices: [], nextAt: undefined };

  const planned = replan(
    old.obligations.map((one) => rechecked(one, evidence)),
    plan.obligations,
    { timeZone, now, year: range },
  );
  const days = {
    trackedOn: dateAt(timeZone, old.openedAt),
    recordsFrom: plan.recordsFrom,
    today: dateAt(timeZone, now),
  };
  const completed = complete(
    planned.map((one) => withOpening(one, evidence, days)),
    evidence,
    timeZone,
  );
  const isOver = !range || now >= endsAt + closingMs || (now >= endsAt && !completed.some(isPending));
  const notices: Notice[] = [];
  const obligations = completed.map((one): Obligation => {
    if (!isPending(one)) return one;
    if (isOver) return { ...one, state: 'missed' };
    const state = now >= overdueAt(timeZone, one) ? 'overdue' : 'open';
    // After an outage, only the latest of the notices that were missed is sent.
    const due = noticesOf(one, policy, timeZone).findLast(({ at }) => at <= now);
    if (!due) return { ...one, state };
    notices.push(due);
    return { ...one, state, notifiedUntil: now, ...(due.kind === 'escalation' && { escalatedAt: now }) };
  });

  const deadlines = obligations.flatMap((one) => [
    ...(one.state === 'open' ? [overdueAt(timeZone, one)] : []),
    ...noticesOf(one, policy, timeZone).map(({ at }) => at),
  ]);
  return {
    year: {
      ...old,
      from,
      to,
      version,
      timeZone,
      notices: policy,
      obligations,
      summary: summaryOf(obligations),
      closedAt: isOver ? now : undefined,
    },
    notices,
    nextAt: isOver ? undefined : Math.min(...deadlines, now < endsAt ? endsAt : endsAt + closingMs),
  };
};
