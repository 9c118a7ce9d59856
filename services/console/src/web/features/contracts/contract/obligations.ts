/**
 * A contract's key dates: when unused entitlements expire, SLA phases begin and the contract ends. Dates are YYYY-MM-
 * DD in the contract's time zone.
 */

import type { Contract, Entitlements } from '@perennial/client/client';
import { periodDates } from '@perennial/domain/contracts/attainment/period';
import type { ServiceKey } from '@perennial/domain/contracts/entitlement/rules';
import { earlier } from '@perennial/domain/time/dates';

export type Obligation = { on: string } & (
  | { kind: 'deliver'; service: ServiceKey; left: number; unit: Entitlements['items'][number]['unit'] }
  | { kind: 'phase'; name: string; nameZh?: string }
  | { kind: 'end' }
);

export const lastDayOf = (period: string): string => periodDates(period).to;

export const obligationsOf = (
  { phases = [], to }: Pick<Contract, 'phases' | 'to'>,
  items: Entitlements['items'],
  today: string,
): Obligation[] => {
  const due = items.flatMap(({ service, period, free, unit, limit }): Obligation[] =>
    free !== null && free > 0 && limit !== null && limit > 0
      ? [{ kind: 'deliver', on: earlier(lastDayOf(period), to), service, left: free, unit }]
      : [],
  );
  const begun = phases.map(
    ({ name, nameZh, from }): Obligation => ({
      kind: 'phase',
      on: from,
      name,
      ...(nameZh ? { nameZh } : {}),
    }),
  );
  return [...due, ...begun, { kind: 'end' as const, on: to }]
    .filter(({ on }) => on >= today)
    .toSorted((a, b) => a.on.localeCompare(b.on));
};
