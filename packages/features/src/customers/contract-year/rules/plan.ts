/** Turns a contract's clauses, and the plans and policies under it, into the obligations of one year. */
import { isEntered } from '@perennial/domain/contracts/contract/entered';
import { periodsIn } from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import type { ServiceClause } from '@perennial/domain/contracts/entitlement/rules';
import {
  type Frequency,
  type KindClause,
  type ObligationKind,
  obligationKinds,
  type PlannedObligation,
  serviceOfKind,
} from '@perennial/domain/contracts/obligation/rules';
import { datedSlots, monthsOf, periodicSlots, type Slot } from '@perennial/domain/contracts/obligation/slots';
import { addDays, addMonths, dateAt, earlier, includes, later, spanOf } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import { nextDue } from '../../../prevention/health-check/rules/due.ts';
import type { HealthCheckPlan } from '../../../prevention/health-check/rules.ts';
import type { NoticePolicy } from '../rules.ts';

/** A policy under which a job starts the work at a site by itself. */
export type SiteCadence = { site: string; everyDays: number; since: number };

export type PlanInput = {
  contract: Pick<
    Contract,
    'from' | 'to' | 'timeZone' | 'periods' | 'services' | 'obligations' | 'counterparts' | 'unentered'
  >;
  year: DateRange;
  healthCheckPlan?: Omit<HealthCheckPlan, 'tenant' | 'customer' | 'id' | 'rev'> | undefined;
  drills?: readonly SiteCadence[];
  securityReviews?: readonly SiteCadence[];
  accountManager?: string | undefined;
};

/** Days after the end of its period in which a report is due. */
const reportDays = 30;

/** How often a contract that includes the service owes the work, unless it says otherwise. */
const defaults: Partial<Record<ObligationKind, Frequency>> = {
  'version-plan': 'year',
  'health-check': 'quarter',
  'drill': 'half-year',
  'training': 'half-year',
  'document-review': 'half-year',
  'assessment': 'year',
  'survey': 'half-year',
};

/** The most units of a service that a year covers. */
export const yearlyLimit = ({ entitlement }: Pick<ServiceClause<unknown>, 'entitlement'>): number =>
  entitlement.unit === 'unlimited' ? Infinity : (entitlement.amount * 12) / monthsOf[entitlement.per];

/** A default never promises more than the entitlement covers. */
const defaultFrequency = (kind: ObligationKind, contract: PlanInput['contract']): Frequency => {
  const [service, usual = 'never'] = [contract.services?.[serviceOfKind[kind]], defaults[kind]];
  if (!isEntered(contract, 'obligations') || !service?.included || usual === 'never') return 'never';
  const fitting = (['quarter', 'half-year', 'year'] as const).find(
    (every) => monthsOf[every] >= monthsOf[usual] && 12 / monthsOf[every] <= yearlyLimit(service),
  );
  return fitting ?? 'never';
};

const healthCheckSlots = ({ healthCheckPlan: plan, year, contract }: PlanInput): Slot[] => {
  if (!plan?.enabled) return [];
  const { timeZone } = contract;
  const { startsAt, endsAt } = spanOf(timeZone, year);
  const slots: Slot[] = [];
  for (let at = nextDue(plan, Math.max(startsAt, plan.since) - 1); at < endsAt;) {
    const [from, next] = [dateAt(timeZone, at), nextDue(plan, at)];
    const to = earlier(addDays(dateAt(timeZone, next), -1), year.to);
    slots.push({ from, to, dueOn: addDays(from, plan.graceDays), observed: true });
    at = next;
  }
  return slots;
};

/** The policy's interval, rounded up to months that divide a year. A longer one owes nothing in a given year. */
const cadenceMonths = ({ everyDays }: SiteCadence): number =>
  [1, 2, 3, 4, 6, 12].find((months) => everyDays <= months * 31) ?? Infinity;

const siteSlots = (cadences: readonly SiteCadence[], { year, contract }: PlanInput): Slot[] =>
  cadences
    .filter((cadence) => cadenceMonths(cadence) <= 12)
    .flatMap((cadence) =>
      periodicSlots(year, cadenceMonths(cadence), contract)
        .filter(({ to }) => to >= dateAt(contract.timeZone, cadence.since))
        .map((slot): Slot => ({ ...slot, site: cadence.site, observed: true })),
    );

/** A report belongs to the year in which its quarter, or the term, ends. */
const quarterSlots = ({ year, contract }: PlanInput): Slot[] =>
  periodsIn(contract, 'quarter', year)
    .filter(({ to }) => includes(year, to))
    .map(({ whole: { from, to } }) => ({
      from: later(from, year.from),
      to: earlier(to, year.to),
      dueOn: addDays(to, reportDays),
      observed: true,
    }));

const slotsOf = (kind: ObligationKind, { every, dates }: KindClause, input: PlanInput): Slot[] => {
  const { year, contract, drills = [], securityReviews = [] } = input;
  if (every === 'never') return [];
  if (kind === 'quarterly-report') return quarterSlots(input);
  if (kind === 'annual-review' || kind === 'renewal') {
    if (kind === 'renewal' && year.to !== contract.to) return [];
    const usual = kind === 'renewal' ? year.to : addDays(year.to, reportDays);
    return [{ from: year.from, to: year.to, dueOn: datedSlots(year, dates ?? []).at(-1)?.dueOn ?? usual }];
  }
  const cadences = kind === 'drill' ? drills : kind === 'security-review' ? securityReviews : [];
  const automatic = kind === 'health-check' ? healthCheckSlots(input) : siteSlots(cadences, input);
  const isAutomatic = kind === 'health-check' ? input.healthCheckPlan?.enabled : cadences.length > 0;
  if (!every && !dates && isAutomatic) return automatic;
  const frequency = every ?? defaultFrequency(kind, contract);
  const periodic = frequency === 'never' ? [] : periodicSlots(year, monthsOf[frequency], contract);
  const slots = dates ? datedSlots(year, dates) : periodic;
  // A version plan is made at the start of the period that it is for.
  if (kind === 'version-plan')
    return slots.map((slot, i) => ({
      ...slot,
      to: i === slots.length - 1 ? year.to : slot.to,
      dueOn: dates ? slot.dueOn : earlier(slot.to, addDays(addMonths(slot.from, 3), -1)),
    }));
  const isCovered = (slot: Slot): boolean =>
    automatic.some(({ from, dueOn }) => slot.from <= from && dueOn <= slot.dueOn);
  return slots.map((slot) => (isCovered(slot) ? { ...slot, observed: true } : slot));
};

export const planYear = (input: PlanInput): PlannedObligation[] => {
  const { obligations = {}, counterparts = [] } = input.contract;
  const usualOwner =
    obligations.owner ??
    input.accountManager ??
    counterparts.find(({ module }) => module === '*')?.vendor.person;
  return obligationKinds.flatMap((kind) => {
    const clause = obligations.schedule?.[kind] ?? {};
    const isReport = kind === 'quarterly-report' || kind === 'annual-review';
    if (isReport && !clause.every && !clause.dates && !isEntered(input.contract, 'obligations')) return [];
    return slotsOf(kind, clause, input).map((slot) => ({
      id: [kind, slot.site, slot.from].filter(Boolean).join('.'),
      kind,
      ...slot,
      owner: clause.owner ?? usualOwner,
    }));
  });
};

export const noticePolicyOf = ({ obligations = {} }: Pick<Contract, 'obligations'>): NoticePolicy => {
  const { remindDaysBefore = [14, 3], escalateAfterDays = 7, escalateTo } = obligations;
  return { remindDaysBefore, escalateAfterDays, escalateTo };
};
