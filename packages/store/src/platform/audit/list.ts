import { shownValues } from '@perennial/domain/platform/audit/personal';
import type { Scope } from '@perennial/domain/scope/rules';
import { iso } from '@perennial/domain/time/iso';
import type { StoreContext } from '../../core/context.ts';
import { numberCursor, pageOf } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { staffOnlyTickets } from '../../desk/ticket/readers.ts';
import { ofTenant } from './marker.ts';
import { numberOf, placeOf } from './place.ts';
import type { AuditFilter, SealedEvent } from './port.ts';

/** Sealed events in log order. The cursor is the last returned leaf index. */
export const listEvents =
  ({ rows }: StoreContext) =>
  async (
    { tenant, customer }: Scope,
    { stream, actor, action, from, to, limit, cursor }: AuditFilter,
  ): Promise<Page<SealedEvent>> => {
    const after = numberCursor(cursor);
    const { $gte, $lt } = ofTenant(tenant);
    const at = {
      ...(from === undefined ? {} : { $gte: iso(from) }),
      ...(to === undefined ? {} : { $lt: iso(to) }),
    };
    const found = await rows.audit
      .find({
        tenant,
        place: { $gte: after === undefined ? $gte : placeOf(tenant, after + 1), $lt },
        ...(customer === undefined ? {} : { customer }),
        ...(stream === undefined ? {} : { stream }),
        ...(actor === undefined ? {} : { 'event.actor.id': actor }),
        ...(action === undefined ? {} : { 'event.action': action }),
        ...(Object.keys(at).length === 0 ? {} : { 'event.at': at }),
      })
      .sort({ place: 1 })
      .limit(limit + 1)
      .toArray();
    const refiled = customer === undefined ? undefined : await staffOnlyTickets(rows, tenant);
    return pageOf(
      found,
      limit,
      ({ place = '', event, hash, personal = [] }) => ({
        leaf: numberOf(place),
        hash,
        event,
        values: shownValues(event, personal, customer, refiled),
      }),
      ({ place = '' }) => numberOf(place),
    );
  };
