import { onceOf, type SiteState, type SiteUpgrade } from '@perennial/domain/delivery/upgrade/site/rules';
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import { traced } from '@perennial/domain/platform/trace/context';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Meter } from '../../contracts/entitlement/meter.ts';
import { batchedWrites, inRounds } from '../../core/batch.ts';
import type { StoreContext } from '../../core/context.ts';
import { textCursor } from '../../core/cursor.ts';
import { isOutage } from '../../core/outage.ts';
import type { Page } from '../../core/page.ts';
import { reach } from '../../core/reach.ts';
import { readPage } from '../../core/read-page.ts';
import { numberAllocator } from '../../desk/ticket/number.ts';
import { type FlowFlush, flushFlows } from '../../platform/flow/flush.ts';
import { readPlan } from '../../platform/flow/plans.ts';
import { upgradePlans } from '../upgrade/plans.ts';
import { claimSite } from './claim.ts';
import { readEvents } from './events.ts';
import { noteEvidence, readEvidence } from './evidence.ts';
import { invariantRows } from './invariant-rows.ts';
import { affectedAt, mayNeedEntry, type Numbered, noteChange } from './note-change.ts';
import { noteCounts } from './note-counts.ts';
import { noteInstalled } from './note-installed.ts';
import { planSites } from './plan.ts';
import type { SiteFlush } from './port.ts';
import { dataReadings } from './readings.ts';
import { noteReport, stageDetails } from './reports.ts';
import { refOf, rowOf, type SiteUpgradeRow, siteKey } from './row.ts';

export const siteUpgradeRepository = (store: StoreContext, meter: Meter) => {
  const { rows, now } = store;
  const allocate = numberAllocator(store, 'change');
  /** Runs outside the transaction. An unused number leaves a gap. */
  const nextEntry = async (record: SiteUpgrade): Promise<Numbered | undefined> => {
    const { tenant, planHash } = record;
    const plan = await readPlan(upgradePlans(rows), tenant, planHash);
    if (!plan) return undefined;
    const affected = await affectedAt(rows, record, plan.plan.release.product);
    return { plan, affected, no: `C-${await allocate(tenant)}` };
  };
  // The sites of a wave take their steps together, so they can share transactions.
  const write = batchedWrites<FlowFlush<SiteUpgradeRow>, null>(async (flushes, budgetMs) => {
    for (const round of inRounds(flushes, ({ row }) => row._id))
      await flushFlows(store, rows.siteUpgrades, round, budgetMs);
    return flushes.map(() => null);
  }, isOutage);
  return {
    plan: planSites(store),
    invariantRows: invariantRows(store),
    ...dataReadings(store),
    claim: claimSite(store),
    /**
     * Scope-free: the record carries its tenant. Idempotent; a stale flush only adds missing events. Also updates the
     * site's installed version.
     */
    async flush({ workflowId, runId, record, events: withEvidence, deliveries }: SiteFlush): Promise<void> {
      // First, so that no site has moved on without the report that let it.
      for (const { evidence } of withEvidence) if (evidence) await noteReport(store, record, evidence);
      const events = withEvidence.map(({ evidence: _, ...event }) => event);
      const next = mayNeedEntry(record, events) ? await nextEntry(record) : undefined;
      const done =
        record.outcome === 'done'
          ? await readPlan(upgradePlans(rows), record.tenant, record.planHash)
          : undefined;
      await write({
        row: rowOf(record),
        of: refOf(record),
        record,
        events,
        cause: { workflowId, runId },
        deliveries: deliveries.map((delivery) => ({ ...traced(), ...delivery })),
        onceOf,
        also: async (flushing) => {
          await noteInstalled(rows, flushing, record, now());
          await noteCounts(rows, flushing, record, meter);
          await noteChange(rows, flushing, record, now(), next, done?.plan);
        },
      });
    },
    /** Undefined when absent or outside the scope. */
    async get(scope: Scope, upgrade: string, site: string): Promise<SiteUpgrade | undefined> {
      const row = await rows.siteUpgrades.findOne({ _id: siteKey(scope.tenant, upgrade, site) });
      const own = row && (scope.customer === undefined || row.customer === scope.customer);
      return own && isWithinPeriod(scope, row.record.openedAt) ? row.record : undefined;
    },
    /** Scope-free. Every upgrade of one site, newest first. */
    async atSite(tenant: string, site: string): Promise<SiteUpgrade[]> {
      const found = await rows.siteUpgrades.find({ tenant, site }).toArray();
      return found.map(({ record }) => record).sort((a, b) => b.openedAt - a.openedAt);
    },
    /** By wave and site. */
    async list(
      scope: Scope,
      upgrade: string,
      {
        wave,
        state,
        isPostponed,
        limit,
        cursor,
      }: { wave?: number; state?: SiteState; isPostponed?: true; limit: number; cursor?: string },
    ): Promise<Page<SiteUpgrade>> {
      const own = reach(scope, 'upgrade.read');
      if (!own) return { items: [] };
      const after = textCursor(cursor);
      return readPage(rows.siteUpgrades, {
        filter: {
          ...own,
          upgrade,
          ...(wave === undefined ? {} : { wave }),
          ...(state === undefined ? {} : { state }),
          ...(isPostponed && { open: true, 'record.postponedTo': { $exists: true } }),
          ...(after === undefined ? {} : { position: { $gt: after } }),
        },
        sort: { position: 1, _id: 1 },
        limit,
        item: (row) => row.record,
        cursorKey: (row) => row.position,
      });
    },
    stageDetails: stageDetails(store),
    /** Scope-free, for activities. Replaces evidence of the same action and attempt. */
    noteEvidence: noteEvidence(store),
    events: readEvents(store),
    evidence: readEvidence(store),
  };
};
