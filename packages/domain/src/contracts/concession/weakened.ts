/** Finds the clauses of an amendment that may be worse for the customer. A change that cannot be ranked counts as worse. */

import { impacts, levels, urgencies } from '../../desk/ticket/rules.ts';
import { canonicalize } from '../../platform/signature/canonicalize.ts';
import { addDays } from '../../time/dates.ts';
import { msOf } from '../contract/duration/parse.ts';
import { isEntered } from '../contract/entered.ts';
import { monthsPer } from '../contract/periods.ts';
import {
  type ClockPolicyOf,
  type ContractDraft,
  type HoursRef,
  type LevelTermsOf,
  type ServiceTerm,
  termsOfLevel,
} from '../contract/rules.ts';
import { baseAmount, capFor } from '../credit/amount.ts';
import type { CreditAmount, CreditClause } from '../credit/rules.ts';
import { type ServiceClause, serviceKeys } from '../entitlement/rules.ts';
import type { Target } from '../sla/policy/rules.ts';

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
  levels.every((level) =>
    keepsLevel(termsOfLevel({ levels: old }, level), termsOfLevel({ levels: next }, level)),
  );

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
    ? old.fixed === 0 || ('fixed' in next && next.fixed >= old.fixed)
    : 'milliPct' in next && next.period === old.period && next.milliPct >= old.milliPct;

/** The amounts change only at the limits of bands, so a breach just beyond each limit stands for all others. */
const keepsBands: Keeps<CreditClause> = (old, next) => {
  const bands = [...(old.bands ?? []), ...(next.bands ?? [])];
  const overruns = [0, ...bands.flatMap((band) => ('overMs' in band ? band.overMs + 1 : []))];
  const percents = [100, ...bands.flatMap((band) => ('below' in band ? band.below - 0.0005 : []))];
  return overruns
    .flatMap((overrunMs) => percents.map((availabilityPct) => ({ overrunMs, availabilityPct })))
    .every((breach) => keepsAmount(baseAmount(old, breach), baseAmount(next, breach)));
};

const keepsCredit: Keeps<CreditClause> = (old, next) =>
  old.id === next.id &&
  // Without `clocks` a clause covers every ticket clock, but not availability.
  (old.on.clocks ? includesAll(old.on.clocks, next.on.clocks ?? []) : !next.on.clocks) &&
  (['levels', 'modules'] as const).every((key) =>
    ifGranted<string[]>(next.on[key], old.on[key], (wide, narrow) => includesAll(narrow, wide)),
  ) &&
  keepsBands(old, next) &&
  ifGranted(
    old.perOverrun,
    next.perOverrun,
    (a, b) => b.everyMs <= a.everyMs && ifGranted(a.time, b.time, same) && keepsAmount(a.amount, b.amount),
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

/** Instalments are due in advance, so a longer one is paid sooner. */
const keepsPayment: Keeps<ContractDraft> = (old, next) =>
  monthsPer[next.instalments ?? 'year'] <= monthsPer[old.instalments ?? 'year'] &&
  same(old.paymentSchedule, next.paymentSchedule) &&
  (next.tax?.milliPct ?? 0) <= (old.tax?.milliPct ?? 0) &&
  (next.paymentDays ?? 0) >= (old.paymentDays ?? 0);

/** Reminders are the vendor's own affair. */
const textsOf = ({ otherClauses = [] }: ContractDraft): string[] =>
  otherClauses.map(({ title, text }) => canonicalize({ title, text })).sort();

/** Entering a term for the first time takes nothing away. Calling an entered one unentered does. */
const ifEntered =
  (term: ServiceTerm, keeps: Keeps<ContractDraft>): Keeps<ContractDraft> =>
  (old, next) =>
    !isEntered(old, term) || (isEntered(next, term) && keeps(old, next));

/** While the mark stays, the schedule lists all that is owed, so it may only grow. */
const keepsSchedule: Keeps<ContractDraft> = (old, next) =>
  isEntered(old, 'obligations')
    ? isEntered(next, 'obligations') && same(scheduleOf(old), scheduleOf(next))
    : same({ ...scheduleOf(next), ...scheduleOf(old) }, scheduleOf(next));

const clauses = {
  sites: (old, next) => ifGranted(next.sites, old.sites, (wide, narrow) => includesAll(narrow, wide)),
  sla: ifEntered('sla', keepsSla),
  credits: (old, next) => {
    // One fee for both, so that a lower fee alone does not count as a lower cap.
    const fee = (next.annualFee ?? old.annualFee)?.amount;
    return ifGranted(
      old.credits,
      next.credits,
      (a, b) =>
        a.clauses.every((clause) => b.clauses.some((one) => keepsCredit(clause, one))) &&
        (['month', 'year'] as const).every((per) => capFor(b.caps, per, fee) >= capFor(a.caps, per, fee)),
    );
  },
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
  payment: keepsPayment,
  services: ifEntered('services', (old, next) =>
    serviceKeys.every((key) =>
      keepsService(old.services?.[key] ?? unlimited, next.services?.[key] ?? unlimited),
    ),
  ),
  obligations: (old, next) =>
    keepsSchedule(old, next) &&
    (same(old.changeNotice, next.changeNotice) || (!old.changeNotice && !isEntered(old, 'obligations'))) &&
    ifGranted(
      old.recovery,
      next.recovery,
      (a, b) => msOf(b.rpo) <= msOf(a.rpo) && msOf(b.rto) <= msOf(a.rto),
    ),
  other: (old, next) =>
    same(textsOf(old), textsOf(next)) && (!old.signaturesOnly || next.signaturesOnly === true),
} satisfies Record<string, Keeps<ContractDraft>>;

export type Clause = keyof typeof clauses;

export const weakenedClauses = (old: ContractDraft, next: ContractDraft): Clause[] =>
  (Object.keys(clauses) as Clause[]).filter((name) => !clauses[name](old, next));

/** Also compares the term, with that of the `newest` version. A longer one binds the customer to more fees. */
export const worseClauses = (
  newest: Pick<ContractDraft, 'to'>,
  old: ContractDraft,
  next: ContractDraft,
): (Clause | 'term')[] => {
  const isTermWorse = next.to < newest.to || (next.to > newest.to && next.annualFee !== undefined);
  return [...(isTermWorse ? (['term'] as const) : []), ...weakenedClauses(old, next)];
};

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
