import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { isConclusive } from '@perennial/domain/contracts/coverage/rules';
import { percentOf } from '@perennial/domain/contracts/metrics/percent';
import { isSatisfied } from '@perennial/domain/desk/ticket/satisfaction';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt, daysIn } from '@perennial/domain/time/dates';
import { successorOf } from '@perennial/store/contracts/contract/successor';
import { everyItem } from '@perennial/store/every-item';
import { availabilityAt, sitesOf } from '../../../prevention/monitor/queries/availability.ts';
import { meanOf } from '../../../quality/survey/rules/summary.ts';
import type { Store } from '../../../store.ts';
import { lostCustomers } from '../../renewal/queries/loss.ts';
import {
  availabilitySignal,
  byGrade,
  type Grade,
  gradeOf,
  lateSignal,
  renewalSignal,
  type Signals,
  satisfactionSignal,
  slaSignal,
  windowDays,
} from '../rules.ts';

export type Health = { id: string; name: string; grade: Grade; signals: Signals; isLost?: true };

const byCustomer = <T extends { customer: string }>(all: readonly T[]): ((id: string) => T[]) => {
  const groups = Map.groupBy(all, ({ customer }) => customer);
  return (id) => groups.get(id) ?? [];
};

const sum = (values: number[]): number => values.reduce((total, value) => total + value, 0);

/** Until the first contract ends that no later one continues; for a former customer, since the last one ended. */
const daysToRenewal = (contracts: Contract[], now: number): number | undefined => {
  const days = contracts
    .filter((one) => !successorOf(one, contracts))
    .map(({ to, timeZone }) => daysIn({ from: dateAt(timeZone, now), to }) - 1)
    .sort((a, b) => a - b);
  return days.find((one) => one >= 0) ?? days.at(-1);
};

/** Of every customer in the scope, worst first. */
export const measureHealth = async (store: Store, scope: Scope, now: number): Promise<Health[]> => {
  const since = (name: keyof typeof windowDays): number => now - windowDays[name] * dayMs;
  const production = (await sitesOf(store, scope)).filter(({ staging }) => !staging);
  const [customers, measured, targetsOf, yearsOf, ratingsOf, contracts, gaps] = await Promise.all([
    everyItem((page) => store.registers.list(scope, 'customers', page)),
    availabilityAt(store, scope, production, { from: since('availability'), to: now }, { now }),
    // A target that was met early counts at once, although it is due later.
    store.reports.dueCounts(scope, { bounds: [since('sla'), Number.MAX_SAFE_INTEGER], now }).then(byCustomer),
    store.yearReads.portfolio(scope, { state: 'open' }).then(byCustomer),
    store.reports.ratings(scope, { from: since('satisfaction'), to: now + 1 }).then(byCustomer),
    store.contracts.list(scope),
    store.openings.gaps(scope, { from: since('sla'), to: now }),
  ]);
  const [contractsOf, lost] = [byCustomer(contracts), await lostCustomers(store, scope, contracts)];
  const productionOf = byCustomer(production);
  const availability = new Map(
    measured.map(({ site, percent, met, coverage }) => [
      site.id,
      { met, percent: isConclusive(coverage) ? percent : undefined },
    ]),
  );
  const all = customers.map(({ id, name }): Health => {
    const gap = gaps.get(id);
    const targets = targetsOf(id);
    const overdue = yearsOf(id).map(({ summary }) => summary.overdue);
    const scores = ratingsOf(id).map(({ value }) => value);
    const obligations = lateSignal(overdue.length === 0 ? undefined : sum(overdue));
    const signals = {
      sla: slaSignal(
        sum(targets.map(({ isMet, count }) => (isMet ? count : 0))),
        sum(targets.map(({ count }) => count)),
        !gap || isConclusive(gap),
      ),
      availability: availabilitySignal(productionOf(id).map((site) => availability.get(site.id) ?? {})),
      obligations,
      late: obligations,
      satisfaction: {
        ...satisfactionSignal(meanOf(scores) ?? undefined, scores.length),
        satisfiedPct: percentOf(scores.filter(isSatisfied).length, scores.length) ?? undefined,
      },
      renewal: renewalSignal(lost.has(id) ? undefined : daysToRenewal(contractsOf(id), now)),
    };
    if (lost.has(id)) return { id, name, grade: 'unknown', signals, isLost: true };
    return { id, name, grade: gradeOf(signals), signals };
  });
  const { compare } = new Intl.Collator('zh-CN');
  return all.sort((a, b) => byGrade(a, b) || compare(a.name, b.name));
};
