/** What a ticket draws on, and how much of it. Pure. */

import { hourMs } from '@perennial/domain/contracts/calendar/dates';
import { businessHours, type CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import { currencyOf } from '@perennial/domain/contracts/contract/currency';
import { periodAt } from '@perennial/domain/contracts/contract/periods';
import type { Contract } from '@perennial/domain/contracts/contract/rules';
import { daysOfHours, daysWorked } from '@perennial/domain/contracts/entitlement/days';
import { openCounter, perOfClause } from '@perennial/domain/contracts/entitlement/open-counter';
import type {
  Counter,
  Entitlement,
  ServiceClause,
  ServiceKey,
} from '@perennial/domain/contracts/entitlement/rules';
import { ticketWork, type Work } from '@perennial/domain/contracts/entitlement/service-of';
import { billableMs } from '@perennial/domain/contracts/entitlement/weighted-time';
import type { Hours } from '@perennial/domain/contracts/sla/policy/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { HoldingRow, OrderedWork } from './holding-row.ts';

export type Asks = Pick<
  TicketRecord,
  'type' | 'requestKind' | 'openedAt' | 'run' | 'fingerprint' | 'uncovered'
>;

export const useKey = (counter: string, unit: Entitlement['unit']): string => `${counter}/${unit}`;

export type Use = {
  /** Of the counter's row, without the tenant. Another unit counts for itself. */
  key: string;
  service: ServiceKey;
  unit: Entitlement['unit'];
  period: string;
  /** The instant that `period` was chosen for. */
  at: number;
  timeZone: string;
  clause: ServiceClause;
  /** Unused. */
  counter: Counter;
  rate?: number;
  currency?: string;
};

export const useAt = (contract: Contract, service: ServiceKey, clause: ServiceClause, at: number): Use => {
  const period = periodAt(contract, perOfClause(clause), at);
  const { entitlement, rate } = clause;
  const counter = openCounter({ contract, service, clause, period });
  return {
    key: useKey(counter.key, entitlement.unit),
    service,
    unit: entitlement.unit,
    period: period.name,
    at,
    timeZone: contract.timeZone,
    clause,
    counter,
    ...(rate === undefined ? {} : { rate, currency: currencyOf(contract) }),
  };
};

/** `contract` is the version that the row names. */
export const heldUse = (row: HoldingRow, contract: Contract | undefined): Use => {
  const clause = contract?.services?.[row.service];
  if (!contract || !clause) throw new Error(`${row._id} holds ${row.service} of a contract without it`);
  return useAt(contract, row.service, clause, row.at);
};

export const isExempt = ({ services }: Contract, { service, kind }: Work): boolean =>
  services?.[service].exempt?.includes(kind) ?? false;

/** Undefined if the contract names no services or exempts this kind of work. */
export const useForWork = (contract: Contract, work: Work, at: number): Use | undefined => {
  const clause = contract.services?.[work.service];
  return clause && !isExempt(contract, work) ? useAt(contract, work.service, clause, at) : undefined;
};

/** Uncovered tickets, and those that a run, a version check or monitoring opens, draw nothing. */
export const useOf = (contract: Contract, asks: Asks): Use | undefined =>
  asks.run === undefined && asks.fingerprint === undefined && !asks.uncovered
    ? useForWork(contract, ticketWork(asks.type, asks.requestKind), asks.openedAt)
    : undefined;

/** Without an estimate nobody knows how many hours it will take. Most desk tickets need no day on site. */
export const unitsForeseen = (
  { unit, service }: Pick<Use, 'unit' | 'service'>,
  { estimate }: Pick<TicketRecord, 'estimate'>,
): number => {
  if (unit === 'hours') return (estimate?.hours ?? 0) * hourMs;
  return unit === 'days' && service === 'desk' ? 0 : 1;
};

/** Of work without a work log. Unless it names its length, it counts as one hour or one day. */
export const unitsOfWork = ({ unit }: Use, { hours, days }: Pick<OrderedWork, 'hours' | 'days'>): number => {
  if (unit === 'hours') return Math.round((hours || 1) * hourMs);
  return unit === 'days' ? (days ?? daysOfHours(hours ?? 0)) : 1;
};

/** A request draws at least what the work that it ordered would have. `own` is what it draws by itself. */
export const withOrdered = (use: Use, own: number, ordered: readonly OrderedWork[]): number => {
  if (use.unit !== 'hours' && use.unit !== 'days') return Math.max(own, Math.min(1, ordered.length));
  // The work log stands for work that does not name its length.
  const known = ordered.filter(({ hours, days }) => own === 0 || (hours ?? days) !== undefined);
  return Math.max(
    own,
    known.reduce((sum, work) => sum + unitsOfWork(use, work), 0),
  );
};

/** The business calendar that says which hours of work weigh more. */
export const hoursOf = ({ clause: { entitlement } }: Use): Hours[] =>
  entitlement.unit === 'hours' && entitlement.hours ? [entitlement.hours] : [];

export const unitsUsed = (
  { clause: { entitlement }, service, timeZone }: Use,
  { work = [] }: Pick<TicketRecord, 'work'>,
  calendars: CalendarLookup,
): number => {
  if (entitlement.unit === 'days')
    return daysWorked(
      timeZone,
      // The desk's days are days on site.
      work.filter(({ source = '' }) => service !== 'desk' || /-V\d+$/.test(source)),
    );
  if (entitlement.unit !== 'hours') return 1;
  const { hours, factors } = entitlement;
  return billableMs(work, hours && { hours: businessHours(hours, calendars), factors });
};
