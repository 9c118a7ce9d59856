/** Keeps the audit log in step with the time that a site was down, so that a year's bundle cannot leave any out. */

import type { Site } from '@perennial/domain/customers/register/schema';
import type { Downtime } from '@perennial/domain/prevention/availability/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { appendAudit } from '@perennial/store/platform/audit/append';
import { entryOf } from '@perennial/store/platform/audit/entry';

const actionOf = (old: Downtime | null, next: Downtime | null): string => {
  if (!next || (old && old.to !== null)) return 'outage.corrected';
  return next.to === null ? 'outage.began' : 'outage.ended';
};

export const outageLog = ({ rows, transact, now }: StoreContext) => ({
  /** The recent downtime, as the log has it. */
  async logged(tenant: string, site: string): Promise<Downtime[]> {
    return (await rows.monitoredSites.findOne({ _id: `${tenant}/${site}` }))?.logged ?? [];
  },
  /** Writes an event for each difference. The caller holds the site's review. */
  async log(scope: Scope, { id, customer }: Site, before: Downtime[], after: Downtime[]): Promise<void> {
    const byStart = (spans: Downtime[]) => new Map(spans.map((one) => [one.from, one]));
    const [known, found] = [byStart(before), byStart(after)];
    const events = [...new Set([...known.keys(), ...found.keys()])].flatMap((from) => {
      const [old, next] = [known.get(from) ?? null, found.get(from) ?? null];
      if (old?.to === next?.to) return [];
      const changes = [{ path: '/down', old, new: next }];
      return entryOf(scope, {
        type: 'outage',
        id,
        customer,
        action: actionOf(old, next),
        at: now(),
        record: next,
        changes,
      });
    });
    if (events.length === 0) return;
    await transact(async (session) => {
      await rows.monitoredSites.updateOne(
        { _id: `${scope.tenant}/${id}` },
        { $set: { logged: after } },
        { session },
      );
      await appendAudit(rows, session, events);
    });
  },
});
