/**
 * Converts a contract file to the shape that the form edits, and back. The round trip is exact, and members that are
 * not named here pass through.
 */

import type { Contract, LevelTerms } from '@perennial/client/client';
import { arguedFrom } from '@perennial/domain/billing/fee/rules';
import { serviceKeys } from '@perennial/domain/contracts/entitlement/rules';
import { metrics } from '@perennial/domain/contracts/metrics/dictionary';
import { type StepAt, sameDay } from '@perennial/domain/contracts/sla/policy/rules';
import { isSameValue, yamlOf } from '@perennial/domain/input/yaml/edit';
import { minorUnits } from '@perennial/messages/format/money';
import { type Json, valueAt } from '../../../../parts/form/bind.ts';
import { withIds } from '../../../../parts/form/with-ids.ts';
import { clauseIn, clauseOut, creditsWithMoney } from './credit-model.ts';

type Terms = LevelTerms;
type Clock = Terms['clocks'][number];
type Service = NonNullable<NonNullable<Contract['services']>['desk']>;

/** As `GET /v1/contracts/{id}/source` returns it. */
export type ContractFile = Omit<Contract, 'version'>;

const unitMs = { hours: 3_600_000, minutes: 60_000, seconds: 1_000 };
export const units = ['hours', 'minutes', 'seconds', 'days', 'daysEnd'] as const;

/** Equal hours have equal keys, whatever the order of their members. */
export const hoursKey = (hours: object): string => JSON.stringify(hours, Object.keys(hours).sort());

const mapValues = <A, B>(record: Partial<Record<string, A>>, map: (value: A) => B): Record<string, B> =>
  Object.fromEntries(
    Object.entries(record).flatMap(([key, value]) => (value === undefined ? [] : [[key, map(value)]])),
  );

const targetIn = ({ ms, workingDays, endOfDay }: Clock['target']) => {
  if (ms === undefined) return { amount: workingDays, unit: endOfDay ? 'daysEnd' : 'days' };
  const unit = (['hours', 'minutes'] as const).find((one) => ms % unitMs[one] === 0) ?? 'seconds';
  return { amount: ms / unitMs[unit], unit };
};

const targetOut = ({ amount = 0, unit = 'hours' }: { amount?: number; unit?: string } = {}) => {
  if (unit === 'sameDay') return { ...sameDay };
  const ms = valueAt(unitMs, unit);
  return typeof ms === 'number'
    ? { ms: Math.round(amount * ms) }
    : { workingDays: amount, endOfDay: unit === 'daysEnd' };
};

type Trigger = { when?: string; pct?: number; ms?: number; time?: string };

const triggerIn = (at: StepAt): Trigger => {
  if ('pct' in at) return { when: 'pct', pct: at.pct };
  return 'beforeMs' in at
    ? { when: 'before', ms: at.beforeMs, time: at.time }
    : { when: 'after', ms: at.afterMs, time: at.time };
};

const triggerOut = ({ when = 'pct', pct, ms, time = 'open' }: Trigger = {}): Json =>
  when === 'pct' ? { pct } : { [`${when}Ms`]: ms, time };

export const noticeTargets = [
  'feature',
  'regulation',
  'security',
  'emergency',
  'change',
  'acknowledgeWithin',
] as const;

const noticeIn = ({ hours, ...targets }: NonNullable<ContractFile['changeNotice']>): Json => ({
  hours,
  ...mapValues(targets, targetIn),
});

const noticeOut = (notice: Json = {}): Json | undefined => {
  const targets = noticeTargets
    .filter((name) => valueAt(notice[name], 'amount') !== undefined)
    .map((name) => [name, targetOut(Object(notice[name]))]);
  return targets.length > 0 || notice.hours
    ? { hours: notice.hours, ...Object.fromEntries(targets) }
    : undefined;
};

export const isTimeTerm = ({ metric }: Json): boolean =>
  arguedFrom.some((id) => id === metric && metrics[id].unit === 'duration');

/** The bands of a time have a field of their own, in hours. */
const feeTermIn = ({ bands, ...term }: Json): Json => ({
  ...term,
  [isTimeTerm(term) ? 'timeBands' : 'bands']: bands,
});
const feeTermOut = ({ bands, timeBands, ...term }: Json): Json => ({ ...term, bands: timeBands ?? bands });

const termsIn = ({ clocks, ...terms }: Terms) => ({
  ...terms,
  clocks: clocks.map(({ goal, target, hours, steps = [], ...clock }) => ({
    ...clock,
    steps: steps.map(({ at, to }) => ({ at: triggerIn(at as StepAt), to })),
    // The default, so that it follows a change of the name.
    ...(goal === clock.name ? {} : { goal }),
    target: target.workingDays === 0 ? { unit: 'sameDay' } : targetIn(target),
    hours: hoursKey(hours),
  })),
});

const termsOut = ({ clocks = [], ...terms }: Partial<ReturnType<typeof termsIn>> = {}) => ({
  ...terms,
  clocks: clocks.map(({ target, hours, steps = [], ...clock }) => ({
    ...clock,
    target: targetOut(target),
    hours: JSON.parse(hours),
    steps: steps.map(({ at, to }) => ({ at: triggerOut(at), to })),
  })),
});

/** Applies `convert` to every amount of money. */
const withMoney = <T extends Partial<Pick<ContractFile, 'annualFee' | 'credits' | 'services'>>>(
  file: T,
  convert: (amount: number) => number,
): T => {
  const { annualFee, credits, services } = file;
  return {
    ...file,
    ...(annualFee && { annualFee: { ...annualFee, amount: convert(annualFee.amount) } }),
    ...(services && {
      services: mapValues(services, (one) =>
        one.rate === undefined ? one : { ...one, rate: convert(one.rate) },
      ),
    }),
    ...(credits && { credits: creditsWithMoney(credits, convert) }),
  };
};

export const toModel = (given: ContractFile) => {
  const scale = minorUnits(given.annualFee?.currency);
  const { levels, phases, services, credits, ...file } = withMoney(given, (amount) => amount / scale);
  return {
    ...file,
    feeAdjustment: file.feeAdjustment && {
      ...file.feeAdjustment,
      terms: file.feeAdjustment.terms.map(feeTermIn),
    },
    changeNotice: file.changeNotice && noticeIn(file.changeNotice),
    levels: mapValues(levels, termsIn),
    phases: phases?.map((phase) => ({ ...phase, levels: mapValues(phase.levels, termsIn) })),
    services: Object.entries(services ?? {}).flatMap(([key, service]) =>
      service.included ? [{ ...service, key }] : [],
    ),
    excluded:
      services && Object.fromEntries(Object.entries(services).filter(([, { included }]) => !included)),
    credits: credits && {
      ...credits,
      clauses: credits.clauses.map(clauseIn),
    },
  };
};

type Model = ReturnType<typeof toModel>;

const serviceOut = ({ key: _, entitlement, ...service }: Model['services'][number]): Service => {
  const { factors: _factors, hours: _hours, ...counted } = entitlement;
  return { ...service, included: true, entitlement: entitlement.unit === 'hours' ? entitlement : counted };
};

/** The form removes objects that it leaves empty, so those that a file requires are restored here. */
export const toFile = (edited: Json): Json => {
  const {
    levels = {},
    phases,
    services = [],
    excluded,
    credits,
    approval,
    annualFee,
    ...rest
  } = edited as Partial<Model>;
  const hasP4 =
    levels.P4 !== undefined ||
    Object.values(rest.matrix ?? {}).some((row) => Object.values(row).includes('P4'));
  const file = {
    ...rest,
    changeNotice: noticeOut(rest.changeNotice),
    feeAdjustment: rest.feeAdjustment?.terms && {
      ...rest.feeAdjustment,
      terms: withIds(rest.feeAdjustment.terms.map(feeTermOut), 'term'),
    },
    annualFee: annualFee?.amount === undefined ? undefined : annualFee,
    levels: {
      P1: termsOut(levels.P1),
      P2: termsOut(levels.P2),
      P3: termsOut(levels.P3),
      ...(hasP4 && { P4: termsOut(levels.P4) }),
    },
    phases: phases?.map((phase) => ({ ...phase, levels: mapValues(phase.levels ?? {}, termsOut) })),
    approval: { classes: [], types: [], ...approval },
    services:
      excluded || services.length > 0
        ? (Object.fromEntries(
            serviceKeys.map((key) => {
              const service = services.find((one) => one.key === key);
              return [
                key,
                service
                  ? serviceOut(service)
                  : (excluded?.[key] ?? { included: false, ...(rest.unentered && { atZero: 'bill' }) }),
              ];
            }),
          ) as ContractFile['services'])
        : undefined,
    credits: credits?.clauses && {
      caps: credits.caps ?? {},
      clauses: credits.clauses.map(clauseOut),
    },
  };
  const scale = minorUnits(file.annualFee?.currency);
  return withMoney(file, (amount) => Math.round(amount * scale));
};

/** @throws TypeError for a file in another notation than the stored one, such as `target: 4h`. */
export const toExactModel = (file: Json): Json => {
  const model = toModel(file as ContractFile);
  const written = toFile(model);
  for (const name of ['levels', 'phases', 'changeNotice'])
    if (!isSameValue(file[name], written[name]))
      throw new TypeError(`The form cannot show the notation of ${name}.`);
  const { tax, paymentSchedule = [], credits } = file as ContractFile;
  const parts = [
    tax,
    ...paymentSchedule,
    ...(credits?.clauses ?? []).flatMap(({ bands = [], perOverrun }) => [...bands, perOverrun]),
  ];
  const shorthand = ['percent', 'over', 'every'].find((name) => parts.some((part) => part && name in part));
  if (shorthand) throw new TypeError(`The form cannot show the notation ${shorthand}.`);
  return model;
};

/** The text that the editor opens with, in the notation that the form writes. */
export const contractText = (file: ContractFile): string => yamlOf(toFile(toModel(file)));
