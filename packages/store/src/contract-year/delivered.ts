/** A contract year as people read it: for each of the twelve services, what was promised, used and evidenced. */
import type { Contract } from '@perennial/domain/contract/rules';
import { advanceYear } from '@perennial/domain/contract-year/advance';
import {
  type ContractYear,
  type DateRange,
  type Evidence,
  type Obligation,
  serviceOfKind,
} from '@perennial/domain/contract-year/rules';
import { dateAt, earlier, later, periodsOf } from '@perennial/domain/contract-year/years';
import {
  type Entitlement,
  type Per,
  type ServiceKey,
  serviceKeys,
} from '@perennial/domain/entitlement/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '../ports.ts';
import { loadYear } from './load.ts';
import type { YearReads } from './reads.ts';

/** `month` is the index into the year's `months`. */
type Placed<T> = T & { month: number };

export type ServiceDelivery = {
  service: ServiceKey;
  /** Undefined if the contract has no `services` section, and so counts nothing. */
  included?: boolean | undefined;
  unit?: Entitlement['unit'] | undefined;
  /** In `unit`, over the entitlement's periods that begin in this year. Absent: unlimited. */
  promised?: number | undefined;
  /** Includes `billed`. */
  used: number;
  billed: number;
  obligations: Placed<Obligation>[];
  evidence: Placed<Evidence>[];
};

export type YearDelivery = Omit<ContractYear, 'obligations'> &
  Pick<Contract, 'title' | 'titleZh'> & { months: DateRange[]; services: ServiceDelivery[] };

const periodName = (per: Per, date: string): string => {
  if (per === 'quarter') return `${date.slice(0, 4)}-Q${Math.ceil(Number(date.slice(5, 7)) / 3)}`;
  return date.slice(0, per === 'year' ? 4 : 7);
};

/** Entitlements count by calendar periods. One that spans two contract years belongs to the first. */
const periodsIn = (per: Per, year: DateRange, term: DateRange): string[] =>
  periodsOf({ from: `${year.from.slice(0, 4)}-01-01`, to: year.to }, { year: 12, quarter: 3, month: 1 }[per])
    .filter(({ from, to }) => to >= year.from && later(from, term.from) >= year.from)
    .map(({ from }) => periodName(per, from));

const useOf = (
  service: ServiceKey,
  contract: Contract,
  year: DateRange,
  use: Awaited<ReturnType<YearReads['use']>>,
) => {
  const clause = contract.services?.[service];
  if (!clause) return { used: 0, billed: 0 };
  const { included, entitlement } = clause;
  const { unit } = entitlement;
  const periods = periodsIn(unit === 'unlimited' ? 'year' : entitlement.per, year, contract);
  // An amendment may have changed `per`, so earlier work is found under any kind of period.
  const names = new Set(
    (['year', 'quarter', 'month'] as const).flatMap((per) => periodsIn(per, year, contract)),
  );
  const own = use.filter((one) => one.service === service && one.unit === unit && names.has(one.period));
  const total = (field: 'used' | 'billed'): number =>
    own.reduce((sum, one) => sum + one[field], 0) / (unit === 'hours' ? 3_600_000 : 1);
  const limit = unit === 'unlimited' ? undefined : entitlement.amount * periods.length;
  return { included, unit, promised: included ? limit : 0, used: total('used'), billed: total('billed') };
};

/** Undoes what happened to the year after an instant. */
const rewound = (year: ContractYear, asOf: number): ContractYear => {
  if (year.closedAt !== undefined && year.closedAt <= asOf) return year;
  const obligations = year.obligations.map((one): Obligation => {
    const { evidence, late: _, ...rest } = one;
    const isLater = one.state === 'missed' || (evidence !== undefined && evidence.at > asOf);
    return isLater && year.rev > 0 ? { ...rest, state: 'open' } : one;
  });
  return { ...year, obligations, closedAt: undefined };
};

/**
 * Obligations and evidence are as of `asOf`, whether or not the year's workflow has seen them yet. `used` is today's:
 * draws have no time. Undefined if the year does not exist or is outside the scope.
 */
export const yearDelivery = async (
  store: Store,
  scope: Scope,
  id: string,
  asOf: number,
): Promise<YearDelivery | undefined> => {
  const loaded = await loadYear(store, scope, id, { asOf });
  if (!loaded) return undefined;
  const { contract, plan, evidence } = loaded;
  const { obligations, ...year } = advanceYear(rewound(loaded.year, asOf), plan, evidence, asOf).year;
  const use = await store.yearReads.use(loaded.scope, contract.id);
  const months = periodsOf(year, 1);
  const monthOf = (date: string): number =>
    Math.max(
      0,
      months.findLastIndex(({ from }) => from <= date),
    );
  const placed = obligations.map((one) => ({ ...one, month: monthOf(earlier(one.to, one.dueOn)) }));
  return {
    ...{ ...year, title: contract.title, titleZh: contract.titleZh, months },
    services: serviceKeys.map((service) => ({
      service,
      ...useOf(service, contract, year, use),
      obligations: placed.filter(({ kind }) => serviceOfKind[kind] === service),
      evidence: evidence
        .filter((piece) => piece.service === service)
        .map((piece) => ({
          ...piece,
          month: monthOf(dateAt(year.timeZone, Math.min(piece.about ?? piece.at, piece.at))),
        })),
    })),
  };
};
