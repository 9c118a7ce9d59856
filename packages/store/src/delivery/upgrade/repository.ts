import { releaseId } from '@perennial/domain/delivery/release/rules';
import type { UpgradeRecord } from '@perennial/domain/delivery/upgrade/run/rules';
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Meter } from '../../contracts/entitlement/meter.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Page } from '../../core/page.ts';
import { reach } from '../../core/reach.ts';
import { positionFilter, readPage } from '../../core/read-page.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { numberAllocator } from '../../desk/ticket/number.ts';
import { flushFlow } from '../../platform/flow/flush.ts';
import { openFlow } from '../../platform/flow/open.ts';
import { addPlan, readPlan } from '../../platform/flow/plans.ts';
import type { FlowOpened } from '../../platform/flow/port.ts';
import { restoreHolds } from '../../platform/flow/restore-hold.ts';
import { readAccepted } from './accepted.ts';
import { mayFollow } from './may-follow.ts';
import { insertEntry, noteUpgrade } from './note-change.ts';
import { upgradePlans } from './plans.ts';
import type {
  StoredUpgradePlan,
  UpgradeFilter,
  UpgradeFlush,
  UpgradeOpeningRow,
  UpgradePlanDraft,
} from './port.ts';
import { refOf, rowOf } from './row.ts';
import { settleUpgrade, workOf } from './settle.ts';
import { noteWarnings, readWarnings } from './warnings.ts';

export const upgradeRepository = (store: StoreContext, meter: Meter) => {
  const { rows, transact, now } = store;
  const allocate = numberAllocator(store, 'upgrade');
  const kind = upgradePlans(rows);
  return {
    ...restoreHolds(store, 'upgrade'),
    /** Allocates the tenant's next number, from `U-1001`, outside any transaction. Gaps are allowed. */
    nextNumber: async (tenant: string): Promise<string> => `U-${await allocate(tenant)}`,
    /** Plan, run, event, entry, request key and the start of the workflow in one transaction. @throws EntitlementsRefused */
    open: (
      scope: Scope,
      { plan, record, event, request, entry, customers = [], sites }: UpgradeOpeningRow,
    ): Promise<FlowOpened<UpgradeRecord>> =>
      openFlow(store, scope, {
        plan,
        record,
        event,
        request,
        kind,
        rowOf,
        collection: rows.upgrades,
        keyOf: tenantKey,
        also: async (session) => {
          const run = { ...record, atSites: sites };
          await meter.reserve(session, scope, run, await workOf(rows, session, record), customers);
          if (entry) await insertEntry(rows, session, scope, record, { ...entry, plan: plan.plan });
        },
      }),
    /** Stores a run's new plan, unless it already exists. */
    putPlan: (
      scope: Scope,
      plan: UpgradePlanDraft,
      { no, reason }: { no: string; reason: string },
    ): Promise<StoredUpgradePlan> =>
      transact(async (session) => {
        const run = await rows.upgrades.findOne({ _id: tenantKey(scope.tenant, no) }, { session });
        if (!run) throw new Error(`a plan for ${no}, which is not there`);
        return addPlan(rows, session, kind, scope, plan, { customer: run.customer, no, at: now(), reason });
      }),
    /**
     * Scope-free: the caller must check access to the run.
     * @throws Error if the plan no longer matches its hash.
     */
    plan: (tenant: string, hash: string): Promise<StoredUpgradePlan | undefined> =>
      readPlan(kind, tenant, hash),
    mayFollow: mayFollow(store),
    /** Scope-free, for activities. Replaces the plan's earlier warnings. */
    noteWarnings: noteWarnings(store),
    warnings: readWarnings(store),
    /** The findings of the whole upgrade that were accepted as risks, oldest first. Needs read access to the run. */
    accepted: readAccepted(store),
    /** Scope-free: the record carries its tenant. Idempotent. */
    async flush({ workflowId, runId, record, events, deliveries, contiguous }: UpgradeFlush): Promise<void> {
      const isAsked = events.some((event) => event.kind === 'approval-requested');
      const stored =
        isAsked || record.outcome ? await readPlan(kind, record.tenant, record.planHash) : undefined;
      return flushFlow(store, {
        collection: rows.upgrades,
        row: rowOf(record),
        of: refOf(record),
        record,
        events,
        deliveries,
        contiguous,
        cause: { workflowId, runId },
        also: async (flushing) => {
          await noteUpgrade(rows, flushing, record, stored?.plan, now());
          if (flushing.isNewest) await settleUpgrade(rows, flushing.session, meter, record);
        },
      });
    },
    /** Undefined if absent or out of scope. Customers see only upgrades that affect them alone. */
    async get(scope: Scope, no: string): Promise<UpgradeRecord | undefined> {
      const { tenant, customer } = scope;
      const row = await rows.upgrades.findOne({ _id: tenantKey(tenant, no) });
      const own = row && (customer === undefined || row.customer === customer);
      return own && isWithinPeriod(scope, row.record.openedAt) ? row.record : undefined;
    },
    /** Newest first. */
    async list(
      scope: Scope,
      { state, open, release, withShared, limit, cursor }: UpgradeFilter,
    ): Promise<Page<UpgradeRecord>> {
      const own = reach(scope, 'upgrade.read');
      if (!own) return { items: [] };
      const shared =
        withShared && scope.customer !== undefined
          ? await rows.siteUpgrades.distinct('upgrade', { ...own, wave: { $gt: 0 } })
          : [];
      const ids = shared.map((no) => tenantKey(scope.tenant, no));
      return readPage(rows.upgrades, {
        filter: {
          ...(ids.length > 0 ? { tenant: scope.tenant, $or: [own, { _id: { $in: ids } }] } : own),
          ...(open === undefined ? {} : { open }),
          ...(state === undefined ? {} : { state }),
          ...(release === undefined ? {} : { release: releaseId(release) }),
          ...positionFilter(scope, cursor, '$lt'),
        },
        sort: { position: -1, _id: -1 },
        limit,
        item: (row) => row.record,
        cursorKey: (row) => row.position,
      });
    },
  };
};

export type UpgradeRepository = ReturnType<typeof upgradeRepository>;
