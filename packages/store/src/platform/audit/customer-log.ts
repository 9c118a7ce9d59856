/** Reads of one customer's events, for the bundle of a contract year. */
import type { Range } from '@perennial/domain/platform/audit/bundle/layout';
import type { AuditEvent } from '@perennial/domain/platform/audit/rules';
import type { StoreContext } from '../../core/context.ts';
import { ofTenant } from './marker.ts';
import { numberOf, placeOf } from './place.ts';

type Owner = { tenant: string; customer: string };

export const customerLog = ({ rows }: StoreContext) => {
  const placed = (tenant: string, { from, to }: Range) => ({
    $gte: placeOf(tenant, from),
    $lt: placeOf(tenant, to),
  });
  return {
    /** Returns a function that names the streams that have had an event since this call. */
    async watch(owner: Owner): Promise<() => Promise<string[]>> {
      const all = ofTenant(owner.tenant);
      const waiting = await rows.audit.distinct('_id', { ...owner, unsealed: all });
      const last = await rows.audit.findOne({ place: all }, { sort: { place: -1 } });
      const isNew = { ...owner, _id: { $nin: waiting } };
      // In this order, so that an event that is sealed meanwhile is found.
      return async () => [
        ...(await rows.audit.distinct('stream', { ...isNew, unsealed: all })),
        ...(await rows.audit.distinct('stream', { ...isNew, place: { ...all, $gt: last?.place ?? '' } })),
      ];
    },
    streamsIn: (owner: Owner, leaves: Range): Promise<string[]> =>
      rows.audit.distinct('stream', { ...owner, place: placed(owner.tenant, leaves) }),
    /** In the order of the log. */
    async eventsOf(
      owner: Owner,
      streams: readonly string[],
      leaves: Range,
    ): Promise<{ leaf: number; event: AuditEvent }[]> {
      const found = await rows.audit
        .find({ ...owner, stream: { $in: streams }, place: placed(owner.tenant, leaves) })
        .toArray();
      return found
        .map(({ place = '', event }) => ({ leaf: numberOf(place), event }))
        .sort((a, b) => a.leaf - b.leaf);
    },
  };
};

export type CustomerLog = ReturnType<typeof customerLog>;
