/** What an imported ticket that is still open gets from the contract in force: terms, clocks and routing. */

import type { ContractTerms } from '@perennial/domain/contracts/contract/rules';
import { counterpartOf, termsFor } from '@perennial/domain/contracts/contract/terms';
import { firstClocks } from '@perennial/domain/contracts/sla/first-clocks';
import type { Clock } from '@perennial/domain/contracts/sla/rules';
import type { TicketContext } from '@perennial/domain/desk/ticket/record/rules';
import type { Level } from '@perennial/domain/desk/ticket/rules';
import { invalidField } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Store } from '../../../store.ts';
import { gatherContext, placeOf } from '../../ticket/actions/gather-context.ts';
import { hoursIn, withoutSlaClocks } from '../../ticket/actions/open-ticket.ts';
import { nearestContract } from '../../ticket/actions/uncovered.ts';
import type { Place } from './directory.ts';

export type Service = {
  terms: ContractTerms;
  isUncovered: boolean;
  context: TicketContext;
  clocksFor: (level: Level) => Clock[];
};

/** Looks each place up once. The clocks start at `now`. Rejects with DomainError `request.invalid`. */
export const servicesAt = (store: Store, scope: Scope, now: number): ((place: Place) => Promise<Service>) => {
  const load = async ({ site, module }: Place): Promise<Service> => {
    const place = await placeOf(store, scope, { site: site.id, module: module.id });
    const { customer } = site;
    const inForce = await store.contracts.inForce(scope, customer, now, site.id);
    const contract = inForce ?? (await nearestContract(store, scope, site, now));
    const { name = customer, tier = 'standard' } =
      (await store.registers.get(scope, 'customers', customer)) ?? {};
    if (!contract)
      throw invalidField('/site', 'noContract', msg('ticketImport.noContract', { customer: name }));
    const agreed = termsFor(contract, { module: module.id, tier, at: now });
    const terms = inForce ? agreed : withoutSlaClocks(agreed);
    const [context, calendars] = await Promise.all([
      gatherContext(store, scope, place, { openedAt: now }),
      store.calendars.lookup(scope.tenant, hoursIn(terms)),
    ]);
    const counterpart = counterpartOf(contract, module.id);
    return {
      terms,
      isUncovered: !inForce,
      context: { ...context, ...(counterpart ? { counterpart } : {}) },
      clocksFor: (level) =>
        firstClocks(terms, { level, openedAt: now, group: context.routing.default?.id }, calendars),
    };
  };
  const known = new Map<string, Promise<Service>>();
  return (place) => {
    const key = `${place.site.id}/${place.module.id}`;
    const service = known.get(key) ?? load(place);
    known.set(key, service);
    return service;
  };
};
