import { withdrawalActor } from '@perennial/domain/ticket-import/rules';
import type { Collections } from '../core/collections.ts';
import { refiledTickets } from '../ticket/refiled.ts';

/** The tickets that no report counts: refiled ones, and those whose import was withdrawn. */
export const uncountedTickets = async (rows: Collections, tenant: string): Promise<Set<string>> =>
  new Set([
    ...(await refiledTickets(rows, tenant)),
    ...(await rows.events.distinct('no', {
      'event.actor.id': withdrawalActor.id,
      tenant,
      'event.kind': 'cancelled',
    })),
  ]);
