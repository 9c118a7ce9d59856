import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '@perennial/store/core/context';
import { purgedCollections } from '@perennial/store/core/indexes';
import type { Session } from '@perennial/store/core/transaction';
import { changesOf } from '@perennial/store/customers/register/changes-of';
import type { Contents } from '@perennial/store/platform/attachment/content';
import { appendAudit } from '@perennial/store/platform/audit/append';
import { entryOf } from '@perennial/store/platform/audit/entry';
import { collectionNamed } from '@perennial/store/platform/erasure/record-name';
import {
  type PeriodChanges,
  type PurgeCount,
  type Retention,
  retentionKinds,
  withChanges,
} from '../rules.ts';
import { expiredData, kindOf } from './expired.ts';
import { purge } from './purge.ts';

export interface RetentionRepository {
  get(tenant: string): Promise<Retention>;
  setPeriods(scope: Scope, changes: PeriodChanges, reason: string): Promise<Retention>;
  /** Placing a hold again replaces its reason. */
  placeHold(scope: Scope, reason: string): Promise<Retention>;
  releaseHold(scope: Scope, reason: string): Promise<Retention>;
  /** What a purge would do now with these periods, if there were no hold. */
  preview(tenant: string, changes: PeriodChanges): Promise<PurgeCount[]>;
  /** The tenants that may have expired data. */
  tenants(): Promise<string[]>;
  purge(tenant: string): Promise<void>;
  /** When a file was purged, in ISO 8601. */
  removedAt(tenant: string, sha256: string): Promise<string | undefined>;
}

/** The hold's reason is the event's own, where an erasure can reach it. */
const audited = ({ periods, hold }: Retention) => ({ ...periods, legalHold: hold !== undefined });

export const retentionRepository = (context: StoreContext, contents: Contents): RetentionRepository => {
  const { rows, transact, now } = context;
  const get = async (tenant: string, session?: Session): Promise<Retention & { rev: number }> =>
    (await rows.retention.findOne({ _id: tenant }, { session })) ?? { periods: {}, rev: 0 };
  const change = (
    scope: Scope,
    action: string,
    reason: string,
    edit: (old: Retention) => Retention,
  ): Promise<Retention> =>
    transact(async (session) => {
      const { tenant } = scope;
      const old = await get(tenant, session);
      const next = edit(old);
      if (next === old) return old;
      const [rev, record] = [old.rev + 1, audited(next)];
      await rows.retention.replaceOne({ _id: tenant }, { ...next, tenant, rev }, { session, upsert: true });
      const changes = changesOf(audited(old), record);
      await appendAudit(rows, session, [
        entryOf(scope, { type: 'retention', id: tenant, action, at: now(), rev, record, changes, reason }),
      ]);
      return next;
    });
  return {
    get,
    setPeriods: (scope, changes, reason) =>
      change(scope, 'retention.periodsChanged', reason, ({ periods, hold }) => ({
        periods: withChanges(periods, changes),
        hold,
      })),
    placeHold: (scope, reason) =>
      change(scope, 'retention.holdPlaced', reason, ({ periods }) => ({
        periods,
        hold: { reason, by: scope.actor.id, at: now() },
      })),
    releaseHold: (scope, reason) =>
      change(scope, 'retention.holdReleased', reason, (old) => (old.hold ? { periods: old.periods } : old)),
    async preview(tenant, changes) {
      const counts = retentionKinds.map((kind): PurgeCount => ({ kind, removable: 0, protected: 0 }));
      const periods = withChanges((await get(tenant)).periods, changes);
      for await (const { collection, isProtected } of expiredData(context, tenant, periods)) {
        const count = counts.find(({ kind }) => kind === kindOf[collection]);
        if (count) count[isProtected ? 'protected' : 'removable'] += 1;
      }
      return counts;
    },
    async tenants() {
      const names = ['retention', 'erasures', 'sourceUploads', ...purgedCollections];
      const lists = names.map((name) => collectionNamed(rows, name).distinct('tenant'));
      return [...new Set((await Promise.all(lists)).flat())];
    },
    purge: (tenant) => purge(context, contents, tenant),
    async removedAt(tenant, sha256) {
      const last = await rows.audit.findOne(
        { tenant, stream: `attachment/${sha256}` },
        { sort: { seq: -1 } },
      );
      return last?.event.action === 'attachment.removed' ? last.event.at : undefined;
    },
  };
};
