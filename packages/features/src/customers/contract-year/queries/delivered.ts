/** A contract year as people read it: for each of the twelve services, what was promised, used and evidenced. */

import { splitRange } from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import {
  type Entitlement,
  type ServiceKey,
  serviceKeys,
} from '@perennial/domain/contracts/entitlement/rules';
import { type Evidence, serviceOfKind } from '@perennial/domain/contracts/obligation/rules';
import type { Opening } from '@perennial/domain/contracts/opening/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt, earlier, includes, spanOf } from '@perennial/domain/time/dates';
import type { DateRange } from '@perennial/domain/time/rules';
import { bookingSpan, upTo } from '@perennial/store/contracts/contract/effective';
import type { VersionInForce } from '@perennial/store/contracts/contract/history';
import type { Delivered } from '@perennial/store/contracts/entitlement/port';
import type { Store } from '../../../store.ts';
import { advanceYear } from '../rules/advance.ts';
import type { ContractYear, Obligation } from '../rules.ts';
import { loadYear } from './load.ts';
import { promisedIn } from './promised.ts';

/** `month` is the index into the year's `months`. */
type Placed<T> = T & { month: number };

export type ServiceDelivery = {
  service: ServiceKey;
  /** Undefined if the contract has no `services` section, and so counts nothing. */
  included?: boolean | undefined;
  unit?: Entitlement['unit'] | undefined;
  /** In `unit`, over the entitlement's periods in this year. Absent: unlimited. */
  promised?: number | undefined;
  /** The work that was finished in this year. Includes `billed`. */
  used: number;
  billed: number;
  /** The part of `used` that is from the opening position. Absent if none. */
  entered?: number;
  obligations: Placed<Obligation>[];
  evidence: Placed<Evidence>[];
};

export type YearDelivery = Omit<ContractYear, 'obligations'> &
  Pick<Contract, 'title' | 'titleZh'> & { months: DateRange[]; services: ServiceDelivery[] };

const useOf = (
  service: ServiceKey,
  contract: Contract,
  history: VersionInForce[],
  year: DateRange,
  delivered: Delivered[],
  opening: Opening | undefined,
) => {
  const clause = contract.services?.[service];
  if (!clause) return { used: 0, billed: 0 };
  const { included, entitlement } = clause;
  const { unit } = entitlement;
  const perUnit = unit === 'hours' ? 3_600_000 : 1;
  const own = delivered.filter((one) => one.service === service && one.unit === unit);
  const total = (field: 'used' | 'charged'): number =>
    own.reduce((sum, one) => sum + one[field], 0) / perUnit;
  const promised =
    included && unit === 'unlimited' ? undefined : promisedIn(history, service, unit, year) / perUnit;
  const entered = (opening?.used ?? [])
    .filter((one) => one.service === service && one.unit === unit && includes(year, one.on))
    .reduce((sum, { amount }) => sum + amount, 0);
  return {
    included,
    unit,
    promised,
    used: total('used'),
    billed: total('charged'),
    ...(entered > 0 && { entered }),
  };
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
 * Obligations and evidence are as of `asOf`, whether or not the year's workflow has seen them yet.
 * Undefined if the year does not exist or is outside the scope.
 */
export const yearDelivery = async (
  store: Store,
  scope: Scope,
  id: string,
  asOf: number,
): Promise<YearDelivery | undefined> => {
  const loaded = await loadYear(store, scope, id, { asOf });
  if (!loaded) return undefined;
  const { contract, history, plan, evidence } = loaded;
  const { obligations, ...year } = advanceYear(rewound(loaded.year, asOf), plan, evidence, asOf).year;
  const { startsAt, endsAt } = spanOf(year.timeZone, year);
  const span = bookingSpan(contract, { from: startsAt, to: endsAt });
  const delivered = await store.entitlements.delivered(loaded.scope, contract, upTo(span, asOf));
  const opening = await store.openings.get(loaded.scope, contract.id);
  const months = splitRange({ from: contract.from }, 1, year);
  const monthOf = (date: string): number =>
    Math.max(
      0,
      months.findLastIndex(({ from }) => from <= date),
    );
  const placed = obligations.map((one) => ({ ...one, month: monthOf(earlier(one.to, one.dueOn)) }));
  return {
    ...year,
    title: contract.title,
    titleZh: contract.titleZh,
    months,
    services: serviceKeys.map((service) => ({
      service,
      ...useOf(service, contract, history, year, delivered, opening),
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
