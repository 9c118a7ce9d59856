/** The open tickets under some contracts whose clocks would move, soonest due first. Reads only. */

import { storedSpec } from '@perennial/domain/contracts/calendar/coverage';
import type { CalendarLookup } from '@perennial/domain/contracts/calendar/hours';
import type { Calendar } from '@perennial/domain/contracts/calendar/rules';
import {
  type Contract,
  type ContractTerms,
  type Tier,
  termsOfLevel,
} from '@perennial/domain/contracts/contract/rules';
import { termsFor } from '@perennial/domain/contracts/contract/terms';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { Proposed } from '@perennial/store/contracts/contract/port';
import type { ClockMove, OpenTicket, RunTarget } from '@perennial/store/platform/run/port';
import { withFixPolicy } from '../../../platform/approval/actions/fix-terms.ts';
import type { Store } from '../../../store.ts';
import { gainsHolidayYears, impactOf } from './impact.ts';
import { promisesOf } from './promised.ts';

export type TargetStore = Pick<Store, 'runs' | 'registers' | 'calendars' | 'contracts'>;

const staff = (tenant: string): Scope => ({ tenant, actor: systemActor, requestId: 'retarget' });

/** A contract's terms for a ticket, by its module, its customer's tier and its opening time. */
export const termsOf = async (
  store: Pick<Store, 'registers' | 'identity'>,
  tenant: string,
  contract: Contract,
  { module, openedAt }: Pick<OpenTicket, 'module' | 'openedAt'>,
): Promise<ContractTerms> => {
  const customer = await store.registers.get(staff(tenant), 'customers', contract.customer);
  const terms = termsFor(contract, { module, tier: customer?.tier ?? 'standard', at: openedAt });
  return withFixPolicy(store, tenant, terms);
};

const tiersOf = async (
  { registers }: Pick<Store, 'registers'>,
  tenant: string,
  contracts: Change['contracts'],
): Promise<Map<string, Tier>> => {
  const customers = [...new Set(contracts.map((c) => c.customer))];
  const rows = await Promise.all(customers.map((id) => registers.get(staff(tenant), 'customers', id)));
  return new Map(customers.map((id, i) => [id, rows[i]?.tier ?? 'standard']));
};

/** Paused and new clocks come last. */
const soonest = (clocks: ClockMove[]): number =>
  Math.min(...clocks.map((c) => c.oldDueAt ?? Number.POSITIVE_INFINITY));

const byDue = (a: RunTarget, b: RunTarget): number => {
  const [one, other] = [soonest(a.clocks), soonest(b.clocks)];
  return one === other ? (a.ticket < b.ticket ? -1 : 1) : one - other;
};

export type Change = {
  contracts: Pick<Contract, 'id' | 'customer'>[];
  /** Versions of them that are not stored yet. */
  proposed?: readonly Proposed[];
  /** A calendar version that is not stored yet. */
  coming?: Calendar;
  now: number;
  /** A ticket's breaches up to this time stay. Default: `now`. */
  keepsUntil?: (ticket: string) => number;
};

export const targetsOf = async (
  store: TargetStore,
  tenant: string,
  { contracts, proposed, coming, now, keepsUntil }: Change,
): Promise<RunTarget[]> => {
  const tickets = await store.runs.openTickets(tenant, contracts);
  if (tickets.length === 0) return [];
  const tiers = await tiersOf(store, tenant, contracts);
  const work: { ticket: OpenTicket; terms: ContractTerms }[] = [];
  for (const [id, own] of Map.groupBy(tickets, ({ contract }) => contract.id)) {
    const promisedTo = await promisesOf(store, staff(tenant), id, { now, proposed, coming });
    for (const ticket of own) {
      const { contract, isRepinned } = (await promisedTo(ticket)) ?? {};
      // A ticket that is already on this version cannot change.
      if (!contract || (contract.version === ticket.contract.version && !isRepinned)) continue;
      const tier = tiers.get(contract.customer) ?? 'standard';
      work.push({ ticket, terms: termsFor(contract, { module: ticket.module, tier, at: ticket.openedAt }) });
    }
  }
  const hours = work.flatMap(({ ticket, terms }) => [
    ...ticket.clocks.map((clock) => clock.hours),
    ...termsOfLevel(terms, ticket.level).clocks.map((policy) => policy.hours),
  ]);
  const stored = await store.calendars.lookup(tenant, hours);
  const comingSpec = coming && storedSpec(coming);
  const calendars: CalendarLookup = (id, version) =>
    coming?.id === id && coming.version === version ? comingSpec : stored(id, version);
  return work
    .flatMap(({ ticket, terms }): RunTarget[] => {
      const clocks = impactOf(ticket, terms, { now, keepsUntil: keepsUntil?.(ticket.no), calendars });
      const { no, customer, contract } = ticket;
      const isConcerned = clocks.length > 0 || gainsHolidayYears(ticket, terms, calendars);
      return isConcerned ? [{ ticket: no, customer, contract: contract.id, clocks }] : [];
    })
    .sort(byDue);
};
