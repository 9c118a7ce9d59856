/** Brings a year's obligations in line with its plan. What is done or missed stays as it is. */
import type { PlannedObligation } from '@perennial/domain/contracts/obligation/rules';
import { dateAt, earlier, includes } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import { isPending, type Obligation } from '../rules.ts';

const isAlike = (a: PlannedObligation, b: PlannedObligation): boolean =>
  a.kind === b.kind && (a.site === b.site || !a.site || !b.site);

type Context = { timeZone: string; now: number; year: DateRange | undefined };

export const replan = (
  old: readonly Obligation[],
  planned: readonly PlannedObligation[],
  { timeZone, now, year }: Context,
): Obligation[] => {
  const today = dateAt(timeZone, now);
  const isPast = ({ to, dueOn }: PlannedObligation): boolean => earlier(to, dueOn) < today;
  const plans = new Map(planned.map((one) => [one.id, one]));

  const kept = old.flatMap((one): Obligation | [] => {
    const plan = plans.get(one.id);
    if (one.state === 'done' || one.state === 'missed') return one;
    if (plan && one.state === 'cancelled') return [];
    if (plan) {
      const { state, escalatedAt, notifiedUntil } = one;
      if (plan.dueOn === one.dueOn) return { ...plan, state, escalatedAt, notifiedUntil };
      if (state === 'overdue' && plan.dueOn < today) return { ...plan, state, escalatedAt, notifiedUntil };
      // An amendment must not make anything overdue that was not.
      const isBygone = state === 'untracked' ? isPast(plan) : plan.dueOn < today;
      return { ...plan, state: isBygone ? 'untracked' : 'open', notifiedUntil: now };
    }
    if (one.state === 'cancelled') return one;
    if (!isPending(one) || one.dueOn >= today) return [];
    // A new timetable of a plan or policy does not excuse what was missed under the old one.
    return one.observed && year && includes(year, one.from) ? one : { ...one, state: 'cancelled' };
  });

  const ids = new Set(kept.map(({ id }) => id));
  const added = planned.flatMap((plan): Obligation | [] => {
    if (ids.has(plan.id)) return [];
    // Only obligations of an earlier plan can replace a new one.
    const earlierOnes = kept.filter((one) => !plans.has(one.id) && isAlike(one, plan));
    const isServed = earlierOnes.some(
      ({ evidence }) => evidence && includes(plan, dateAt(timeZone, evidence.about ?? evidence.at)),
    );
    const overlaps = kept.some((one) => isAlike(one, plan) && one.from <= plan.to && plan.from <= one.to);
    if (isServed || (isPast(plan) && overlaps)) return [];
    return { ...plan, state: isPast(plan) ? 'untracked' : 'open', notifiedUntil: now };
  });

  return [...kept, ...added].sort((a, b) => a.dueOn.localeCompare(b.dueOn) || a.id.localeCompare(b.id));
};
