import { withdrawalActor } from '@perennial/domain/ticket-import/rules';
import type { Collections } from '../core/collections.ts';

/** The tickets that were cancelled because their import was withdrawn. No report counts them. */
export const withdrawnTickets = async (events: Collections['events'], tenant: string): Promise<Set<string>> =>
  new Set(
    await events.distinct('no', { 'event.actor.id': withdrawalActor.id, tenant, 'event.kind': 'cancelled' }),
  );
