/** Reads the contents of a bundle in pieces, because a log may not fit in memory. */

import type { Leaf } from '@perennial/domain/platform/audit/leaf';
import type { StoreContext } from '../../core/context.ts';
import { ofTenant } from './marker.ts';
import { numberOf } from './place.ts';
import type { StoredEvent } from './seal-port.ts';
import { tileId } from './tiles.ts';

export const exporter = ({ rows }: StoreContext) => ({
  /** The leaves of one tile of 256; none where the log ends before it. */
  async leaves(tenant: string, index: number): Promise<readonly (Leaf & { id: string })[]> {
    const tile = await rows.tiles.findOne({ _id: tileId(tenant, index) });
    return tile?.entries ?? [];
  },
  /** Events by the ids of their leaves, in that order; undefined for one that is gone. */
  async events(ids: readonly string[]): Promise<(StoredEvent | undefined)[]> {
    const found = await rows.audit.find({ _id: { $in: [...ids] } }).toArray();
    const byId = new Map(found.map(({ _id, event, personal = [] }) => [_id, { event, values: personal }]));
    return ids.map((id) => byId.get(id));
  },
  /** The shortest range of leaves that holds all events of a period (ISO instants, half-open); empty where there is none. */
  async rangeOf(
    tenant: string,
    { from, to }: { from: string; to: string },
  ): Promise<{ from: number; to: number }> {
    /** Leaf index of the period's first or last event. */
    const placeAt = async (order: 1 | -1): Promise<number | undefined> => {
      const found = await rows.audit
        .find({ tenant, 'place': ofTenant(tenant), 'event.at': { $gte: from, $lt: to } })
        .sort({ place: order })
        .limit(1)
        .project<{ place: string }>({ place: 1 })
        .toArray();
      return found[0] && numberOf(found[0].place);
    };
    const first = await placeAt(1);
    const last = await placeAt(-1);
    return first === undefined || last === undefined ? { from: 0, to: 0 } : { from: first, to: last + 1 };
  },
});
