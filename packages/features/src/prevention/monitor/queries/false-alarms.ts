import type { Site } from '@perennial/domain/customers/register/schema';
import type { FalseAlarm, Outage } from '@perennial/domain/prevention/availability/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { appendAudit } from '@perennial/store/platform/audit/append';
import { entryOf } from '@perennial/store/platform/audit/entry';
import { askReview } from './reviews.ts';

export const falseAlarmStore = ({ rows, transact }: StoreContext) => ({
  /** By site. */
  async falseAlarms(tenant: string, sites: readonly string[]): Promise<Map<string, FalseAlarm[]>> {
    const found = await rows.monitoredSites
      .find({ _id: { $in: sites.map((id) => `${tenant}/${id}`) }, falseAlarms: { $exists: true } })
      .toArray();
    return new Map(found.map(({ site, falseAlarms = [] }) => [site, falseAlarms]));
  },
  /** `outages` have no real failure left. The review that follows corrects the logged downtime. */
  addFalseAlarm: (
    scope: Scope,
    { id: site, customer }: Site,
    alarm: FalseAlarm,
    outages: readonly Outage[],
  ) =>
    transact(async (session): Promise<void> => {
      const [{ tenant }, { monitor, from, to, reason, declaredAt: at }] = [scope, alarm];
      const { modifiedCount } = await rows.monitoredSites.updateOne(
        { _id: `${tenant}/${site}`, falseAlarms: { $not: { $elemMatch: { monitor, from } } } },
        { $push: { falseAlarms: alarm } },
        { session },
      );
      if (modifiedCount === 0) return;
      await rows.monitoredSites.bulkWrite([askReview({ tenant, site }, at, at)], { session });
      await rows.outages.updateMany(
        { _id: { $in: outages.map(({ id }) => `${tenant}/${site}/${id}`) } },
        { $set: { isFalse: true } },
        { session },
      );
      await appendAudit(rows, session, [
        entryOf(scope, {
          type: 'monitor',
          id: `${site}/${monitor}`,
          customer,
          action: 'monitor.false-alarm',
          at,
          record: alarm,
          changes: [{ path: '/falseAlarm', old: null, new: { from, to } }],
          reason,
        }),
      ]);
    }),
});
