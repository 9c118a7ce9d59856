/** Finds the clauses of an amendment that may be worse for the customer. A change that cannot be ranked counts as worse. */

import { msOf } from '../contract/duration/parse.ts';
import type { ClockPolicyOf, ContractDraft, HoursRef, LevelTermsOf } from '../contract/rules.ts';
import type { CreditAmount, CreditClause } from '../credit/rules.ts';
import { type ServiceClause, serviceKeys } from '../entitlement/rules.ts';
import { canonicalize } from '../signature/canonicalize.ts';
import type { Target } from '../sla/policy/rules.ts';
import { impacts, levels, urgencies } from '../ticket/rules.ts';
import { addDays } from '../time/dates.ts';

/** Whether `next` gives the customer at least what `old` did. */
type Keeps<T> = (old: T, next: T) => boolean;

const same = (a: unknown, b: unknown): boolean => canonicalize({ value: a }) === canonicalize({ value: b });

/** For a benefit that a contract need not have. */
const ifGranted = <T>(old: T | undefined, next: T | undefined, keeps: Keeps<T>): boolean =>
  old === undefined || (next !== undefined && keeps(old, next));

const includesAll: Keeps<readonly string[]> = (old, next) => old.every((one) => next.includes(one));

const keepsTarget: Keeps<Target> = (old, next) =>
  'ms' in old
    ? 'ms' in next && next.ms <= old.ms
    : 'workingDays' in next && next.workingDays <= old.workingDays && (old.endOfDay || !next.endOfDay);

const keepsClock: Keeps<ClockPolicyOf<HoursRef>> = (old, next) =>
  same([old.name, old.kind, old.goal, old.startsOn], [next.name, next.kind, next.goal, next.startsOn]) &&
  keepsTarget(old.target, next.target) &&
  (next.hours.kind === '24x7' || same(old.hours, next.hours)) &&
  includesAll(next.pausesOn, old.pausesOn);

const keepsLevel: Keeps<LevelTermsOf<HoursRef>> = (old, next) =>
  old.clocks.every((clock) => clock.kind !== 'sla' || next.clocks.some((one) => keepsClock(clock, one)));

const keepsLevels: Keeps<ContractDraft['levels']> = (old, next) =>
  levels.every((level) => keepsLevel(old[level], next[level]));

/** The targets of each phase, by the days, modules and tiers that it covers. */
const phasesOf = ({ phases = [], levels: base }: ContractDraft): Map<string, ContractDraft['levels']> =>
  new Map(
    phases.map(({ from, to, modules, tiers, levels: own }) => [
      canonicalize({ from, to, modules, tiers }),
      { ...base, ...own },
    ]),
  );

const keepsSla: Keeps<ContractDraft> = (old, next) => {
  const [before, after] = [phasesOf(old), phasesOf(next)];
  return (
    keepsLevels(old.levels, next.levels) &&
    [...before.keys(), ...after.keys()].every((key) =>
      keepsLevels(before.get(key) ?? old.levels, after.get(key) ?? next.levels),
    ) &&
    impacts.every((impact) =>
      urgencies.every((urgency) => next.matrix[impact][urgency] <= old.matrix[impact][urgency]),
    )
  );
};

const keepsAmount: Keeps<CreditAmount> = (old, next) =>
  'fixed' in old
    ? 'fixed' in next && next.fixed >= old.fixed
    : 'milliPct' in next && next.period === old.period && next.milliPct >= old.milliPct;

const keepsCredit: Keeps<CreditClause> = (old, next) =>
  old.id === next.id &&
  // Without `clocks` a clause covers every ticket clock, but not availability.
  (old.on.clocks ? includesAll(old.on.clocks, next.on.clocks ?? []) : !next.on.clocks) &&
  (['levels', 'modules'] as const).every((key) =>
    ifGranted<string[]>(next.on[key], old.on[key], (wide, narrow) => includesAll(narrow, wide)),
  ) &&
  keepsAmount(old.amount, next.amount) &&
  ifGranted(
    old.perOverrun,
    next.perOverrun,
    (a, b) => b.everyMs <= a.everyMs && keepsAmount(a.amount, b.amount),
  ) &&
  ifGranted(old.alternative, next.alternative, same);

/** A contract without `services` limits nothing. */
const unlimited: ServiceClause<HoursRef> = {
  included: true,
  entitlement: { unit: 'unlimited' },
  atZero: 'refuse',
};

const keepsService: Keeps<ServiceClause<HoursRef>> = (old, next) => {
  const [before, after] = [old.entitlement, next.entitlement];
  if (next.included && after.unit === 'unlimited') return true;
  const isAsLarge =
    'amount' in before &&
    'amount' in after &&
    after.amount >= before.amount &&
    same(before, { ...after, amount: before.amount });
  return (
    (!old.included || (next.included && isAsLarge)) &&
    old.atZero === next.atZero &&
    (next.rate ?? 0) <= (old.rate ?? 0) &&
    includesAll(old.exempt ?? [], next.exempt ?? [])
  );
};

const scheduleOf = ({ obligations }: ContractDraft): object =>
  Object.fromEntries(
    Object.entries(obligations?.schedule ?? {}).flatMap(([kind, { every, dates }]) =>
      every || dates ? [[kind, { every, dates }]] : [],
    ),
  );

const clauses = {
  sla: keepsSla,
  credits: (old, next) =>
    ifGranted(
      old.credits,
      next.credits,
      (a, b) =>
        a.clauses.every((clause) => b.clauses.some((one) => keepsCredit(clause, one))) &&
        (['month', 'year'] as const).every((per) => (b.caps[per] ?? Infinity) >= (a.caps[per] ?? Infinity)),
    ),
  availability: (old, next) =>
    ifGranted(
      old.availability,
      next.availability,
      (a, b) =>
        b.target >= a.target && b.per === a.per && (a.weeklyWindows !== false || b.weeklyWindows === false),
    ),
  fee: (old, next) =>
    same(old.feeAdjustment, next.feeAdjustment) &&
    (!next.annualFee ||
      (next.annualFee.currency === old.annualFee?.currency && next.annualFee.amount <= old.annualFee.amount)),
  services: (old, next) =>
    serviceKeys.every((key) =>
      keepsService(old.services?.[key] ?? unlimited, next.services?.[key] ?? unlimited),
    ),
  obligations: (old, next) =>
    same(scheduleOf(old), scheduleOf(next)) &&
    same(old.changeNotice, next.changeNotice) &&
    ifGranted(
      old.recovery,
      next.recovery,
      (a, b) => msOf(b.rpo) <= msOf(a.rpo) && msOf(b.rto) <= msOf(a.rto),
    ),
} satisfies Record<string, Keeps<ContractDraft>>;

export type Clause = keyof typeof clauses;

export const weakenedClauses = (old: ContractDraft, next: ContractDraft): Clause[] =>
  (Object.keys(clauses) as Clause[]).filter((name) => !clauses[name](old, next));

const byCalendar = ({ periods, from }: ContractDraft): boolean =>
  periods === 'calendar' || from.endsWith('-01-01');

/** The term, time zone and periods apply to the whole contract, whenever the amendment takes effect. */
export const movesPastDays = (old: ContractDraft, next: ContractDraft, today: string): boolean => {
  if (today < old.from && today <= next.from) return false;
  if (old.from !== next.from || old.timeZone !== next.timeZone || byCalendar(old) !== byCalendar(next))
    return true;
  if (next.to < old.to) return next.to < today;
  // Extending a lapsed contract charges for days that had no cover.
  return old.to < next.to && addDays(old.to, 1) < today && next.annualFee !== undefined;
};
