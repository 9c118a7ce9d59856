/** Judges past tickets by other SLA targets, with the rules that judge live ones. */
import { attainmentOf, type Decided } from '../attainment/attainment.ts';
import { isWithin, type Period } from '../attainment/in-period.ts';
import type { CalendarLookup } from '../calendar/hours.ts';
import type { Contract, Tier } from '../contract/rules.ts';
import { termsFor } from '../contract/terms.ts';
import { creditsFor } from '../credit/credits-for.ts';
import type { BreachFact } from '../credit/rules.ts';
import { percentOf } from '../metrics/percent.ts';
import type { PromiseFact } from '../quarterly-report/rules.ts';
import { beginClock, planRequestOf } from '../sla/clock/rules.ts';
import { pausesOf, stopOf } from '../sla/course/rules.ts';
import { planClock } from '../sla/plan.ts';
import { policyRefOf, startsWith } from '../sla/policy/start/rules.ts';
import type { Pause } from '../sla/rules.ts';
import type { TicketRecord } from '../ticket/record/rules.ts';
import type { Replay } from './rules.ts';

export type PastTicket = Pick<TicketRecord, 'no' | 'module' | 'level' | 'openedAt' | 'milestones' | 'clocks'>;

export type ReplayTerms = {
  contract: Contract;
  tier: Tier;
  period: Period;
  until: number;
  calendars?: CalendarLookup;
};

/** The ticket keeps its last level. A clock that starts later than the ticket is replayed only where it really ran. */
export const replayTicket = (
  ticket: PastTicket,
  allPauses: Pause[],
  { contract, tier, period, until, calendars }: ReplayTerms,
): PromiseFact[] => {
  const { no, module, level, openedAt, milestones } = ticket;
  const terms = termsFor(contract, { module, tier, at: openedAt });
  const end = Math.min(milestones.cancelledAt ?? milestones.closedAt ?? until, until);
  return terms.levels[level].clocks.flatMap((policy): PromiseFact | [] => {
    const ran = ticket.clocks.find(({ name }) => name === policy.name);
    const startedAt = startsWith(policy, undefined) ? openedAt : ran?.startedAt;
    if (policy.kind !== 'sla' || startedAt === undefined) return [];
    const begun = beginClock(policy, level, startedAt, policyRefOf(terms));
    const stoppedAt = stopOf(
      { ...begun, ...(ran?.stoppedAt !== undefined && { stoppedAt: ran.stoppedAt }) },
      ticket,
    );
    const clock = {
      ...{ ...begun, warnings: [], steps: [], pauses: pausesOf(begun, allPauses, stoppedAt) },
      ...(stoppedAt !== undefined && { stoppedAt }),
    };
    const { dueAt, overrunMs } = planClock(planRequestOf(clock, Math.max(end, startedAt)), calendars);
    const isLate = dueAt !== null && (stoppedAt === undefined ? end >= dueAt : stoppedAt > dueAt);
    const countsAt = dueAt ?? stoppedAt;
    if ((!isLate && stoppedAt === undefined) || countsAt === undefined || !isWithin(countsAt, period))
      return [];
    return {
      ticket: no,
      module,
      level,
      kind: 'sla',
      clock: policy.name,
      dueAt,
      overrunMs,
      outcome: isLate ? 'breached' : 'met',
    };
  });
};

/** Adds up outcomes without keeping the ones that were met. */
export const openTally = (contract: Contract) => {
  const counts = new Map<string, Required<Decided>>();
  const breaches: BreachFact[] = [];
  return {
    add(promises: readonly PromiseFact[]): void {
      for (const { ticket, module, level, kind, clock, outcome, dueAt, overrunMs } of promises) {
        if (outcome === 'running') continue;
        const key = `${level}/${clock}/${outcome}`;
        counts.set(key, { level, kind, clock, outcome, count: (counts.get(key)?.count ?? 0) + 1 });
        if (outcome === 'breached' && dueAt !== null)
          breaches.push({
            id: `${ticket}/${clock}`,
            ticket,
            clock,
            level,
            module,
            dueAt,
            overrunMs,
            at: dueAt,
          });
      }
    },
    result(): Replay {
      const attainment = attainmentOf([...counts.values()]);
      const [due = 0, met = 0] = (['due', 'met'] as const).map((name) =>
        attainment.reduce((sum, row) => sum + row[name], 0),
      );
      const credits = creditsFor(contract, breaches).reduce((sum, { amount }) => sum + amount, 0);
      return { due, met, pct: percentOf(met, due), credits, attainment };
    },
  };
};
