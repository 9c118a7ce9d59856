/** Judges past tickets by other SLA targets, with the rules that judge live ones. */

import { attainmentOf, type Decided } from '@perennial/domain/contracts/attainment/attainment';
import { isWithin, type Period } from '@perennial/domain/contracts/attainment/in-period';
import type { CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import {
  type Contract,
  type ContractTerms,
  type Tier,
  termsOfLevel,
} from '@perennial/domain/contracts/contract/rules';
import { termsFor } from '@perennial/domain/contracts/contract/terms';
import type { BreachFact, Credit } from '@perennial/domain/contracts/credit/rules';
import { percentOf } from '@perennial/domain/contracts/metrics/percent';
import { promiseFacts } from '@perennial/domain/contracts/quarterly-report/promise-facts';
import type { PromiseFact } from '@perennial/domain/contracts/quarterly-report/rules';
import { beginClock, planRequestOf, retargetClock } from '@perennial/domain/contracts/sla/clock/rules';
import { pausesOf, stopOf } from '@perennial/domain/contracts/sla/course/rules';
import { planClock } from '@perennial/domain/contracts/sla/plan';
import type { ClockPolicy } from '@perennial/domain/contracts/sla/policy/rules';
import { policyRefOf, startsWith } from '@perennial/domain/contracts/sla/policy/start/rules';
import { allRounds } from '@perennial/domain/contracts/sla/rounds';
import type { Clock, Pause } from '@perennial/domain/contracts/sla/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Level } from '@perennial/domain/desk/ticket/rules';
import type { Replay } from '../rules.ts';

type Replayed = PromiseFact & Pick<BreachFact, 'lateMs'>;

export type PastTicket = Pick<
  TicketRecord,
  'no' | 'customer' | 'module' | 'level' | 'openedAt' | 'milestones' | 'clocks'
>;

export type ReplayTerms = {
  contract: Contract;
  /** The contract without the scenario. A target that is the same in both keeps its real result. */
  baseline?: Contract | undefined;
  tier: Tier;
  period: Period;
  until: number;
  calendars?: CalendarLookup;
};

const rejudge = (
  ticket: PastTicket,
  begun: Clock,
  allPauses: Pause[],
  { period, until, calendars }: ReplayTerms,
): Replayed[] => {
  const { no, module, milestones } = ticket;
  const { name, level, startedAt } = begun;
  const end = Math.min(milestones.cancelledAt ?? milestones.closedAt ?? until, until);
  const stoppedAt = stopOf(begun, ticket);
  const { stoppedAt: _, ...open } = begun;
  const clock = {
    ...open,
    warnings: [],
    steps: [],
    pauses: pausesOf(begun, allPauses, stoppedAt),
    ...(stoppedAt !== undefined && { stoppedAt }),
  };
  const { dueAt, overrunMs } = planClock(planRequestOf(clock, Math.max(end, startedAt)), calendars);
  const isLate = dueAt !== null && (stoppedAt === undefined ? end >= dueAt : stoppedAt > dueAt);
  const lateMs = isLate ? (stoppedAt ?? end) - dueAt : 0;
  const countsAt = dueAt ?? stoppedAt;
  if ((!isLate && stoppedAt === undefined) || countsAt === undefined || !isWithin(countsAt, period))
    return [];
  return [
    {
      ticket: no,
      module,
      level,
      kind: 'sla',
      clock: name,
      dueAt,
      overrunMs,
      ...(lateMs > overrunMs && { lateMs }),
      outcome: isLate ? 'breached' : 'met',
    },
  ];
};

const policyIn = (terms: ContractTerms, level: Level, name: string): ClockPolicy | undefined =>
  termsOfLevel(terms, level).clocks.find((policy) => policy.name === name && policy.kind === 'sla');

const policyJson = (policy: ClockPolicy | undefined): string =>
  JSON.stringify([policy?.target, policy?.hours]);

/**
 * A clock that ran keeps its own level and start, as after a downgrade or a merge. An added one has the ticket's last
 * level. A clock that starts later than the ticket is replayed only where it really ran.
 */
export const replayTicket = (ticket: PastTicket, allPauses: Pause[], replay: ReplayTerms): Replayed[] => {
  const { contract, baseline, tier, calendars } = replay;
  if (baseline === contract) {
    const clocks = ticket.clocks.filter(({ pinned, state }) => !(pinned && state === 'cancelled'));
    return promiseFacts([{ ...ticket, clocks }], replay, calendars);
  }
  const place = { module: ticket.module, tier, at: ticket.openedAt };
  const terms = termsFor(contract, place);
  const base = baseline && termsFor(baseline, place);
  const names = new Set(
    [...termsOfLevel(terms, ticket.level).clocks, ...ticket.clocks].map(({ name }) => name),
  );
  return [...names].flatMap((name) => {
    const ran = ticket.clocks.find((clock) => clock.name === name);
    if (ran?.pinned && ran.state === 'cancelled') return [];
    const level = ran && ran.state !== 'cancelled' ? ran.level : ticket.level;
    const policy = policyIn(terms, level, name);
    if (base && policyJson(policy) === policyJson(policyIn(base, level, name)))
      return ran ? promiseFacts([{ ...ticket, clocks: [ran] }], replay, calendars) : [];
    if (!policy || (!ran && !startsWith(policy, undefined))) return [];
    const ref = policyRefOf(terms);
    const begun = ran
      ? allRounds([ran]).map((round) => retargetClock(round, policy, level, ref))
      : [beginClock(policy, level, ticket.openedAt, ref)];
    return begun.flatMap((clock) => rejudge(ticket, clock, allPauses, replay));
  });
};

/** Adds up outcomes without keeping the ones that were met. */
export const openTally = (creditsOf: (breaches: BreachFact[]) => Credit[]) => {
  const counts = new Map<string, Required<Decided>>();
  const breaches: BreachFact[] = [];
  return {
    add(promises: readonly Replayed[]): void {
      for (const { ticket, module, level, kind, clock, outcome, dueAt, overrunMs, lateMs } of promises) {
        if (outcome === 'running') continue;
        const key = `${level}/${clock}/${outcome}`;
        counts.set(key, { level, kind, clock, outcome, count: (counts.get(key)?.count ?? 0) + 1 });
        if (outcome === 'breached' && dueAt !== null)
          breaches.push({
            id: `${ticket}/${clock}/${dueAt}`,
            ticket,
            clock,
            level,
            module,
            dueAt,
            overrunMs,
            ...(lateMs !== undefined && { lateMs }),
            at: dueAt,
          });
      }
    },
    result(): Replay {
      const attainment = attainmentOf([...counts.values()]);
      const [due = 0, met = 0] = (['due', 'met'] as const).map((name) =>
        attainment.reduce((sum, row) => sum + row[name], 0),
      );
      const credits = creditsOf(breaches).reduce((sum, { amount }) => sum + amount, 0);
      return { due, met, pct: percentOf(met, due), credits, attainment };
    },
  };
};
