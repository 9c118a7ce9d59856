import { migrationWork } from '@perennial/domain/contracts/entitlement/service-of';
import type { MigrationRecord } from '@perennial/domain/delivery/migration/run/rules';
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Meter } from '../../contracts/entitlement/meter.ts';
import type { StoreContext } from '../../core/context.ts';
import type { Page } from '../../core/page.ts';
import { reach } from '../../core/reach.ts';
import { positionFilter, readPage } from '../../core/read-page.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { numberAllocator } from '../../desk/ticket/number.ts';
import { openFlow } from '../../platform/flow/open.ts';
import { addPlan, readPlan } from '../../platform/flow/plans.ts';
import type { FlowOpened } from '../../platform/flow/port.ts';
import { restoreHolds } from '../../platform/flow/restore-hold.ts';
import { syncIssues } from '../migration-issue/sync.ts';
import { flushMigration } from './flush.ts';
import { planKind } from './plan-kind.ts';
import type { MigrationFilter, MigrationOpening, PlanDraft, StoredPlan } from './port.ts';
import { rowOf } from './row.ts';

export const migrationRepository = (store: StoreContext, meter: Meter) => {
  const { rows, transact, now } = store;
  const draw = numberAllocator(store, 'migration');
  const kind = planKind(rows);
  return {
    ...restoreHolds(store, 'migration'),
    /** Allocates the tenant's next number, from `M-1001`. Not transactional, so gaps are possible. */
    nextNumber: async (tenant: string): Promise<string> => `M-${await draw(tenant)}`,
    /** Plan, run, event, request key and the start of the workflow in one transaction. */
    open: (
      scope: Scope,
      { plan, record, event, request }: MigrationOpening,
    ): Promise<FlowOpened<MigrationRecord>> =>
      openFlow(store, scope, {
        plan,
        record,
        event,
        request,
        kind,
        rowOf,
        collection: rows.migrations,
        keyOf: tenantKey,
        also: async (session, at) => {
          // The reloaded run may still be ending, and hands over its reservation.
          if (record.replaces !== undefined)
            await meter.settle(session, { ...record, no: record.replaces }, migrationWork, {
              customers: [record.customer],
              served: [],
            });
          await meter.reserve(session, scope, record, migrationWork, [record.customer]);
          await syncIssues(rows, session, record, { plan: plan.plan, at });
        },
      }),
    /** Stores a run's new plan, unless it is stored already. */
    putPlan: (
      scope: Scope,
      plan: PlanDraft,
      { no, reason }: { no: string; reason: string },
    ): Promise<StoredPlan> =>
      transact(async (session) => {
        const _id = tenantKey(scope.tenant, no);
        const run = await rows.migrations.findOne({ _id }, { session });
        if (!run) throw new Error(`a plan for ${no}, which is not there`);
        const of = { customer: run.customer, no, at: now(), reason };
        return addPlan(rows, session, kind, scope, plan, of);
      }),
    /** Unscoped: the caller must have read the run. @throws Error if the plan no longer matches its hash. */
    plan: (tenant: string, hash: string): Promise<StoredPlan | undefined> => readPlan(kind, tenant, hash),
    flush: flushMigration(store, meter),
    /** Undefined when absent or outside the scope. */
    async get(scope: Scope, no: string): Promise<MigrationRecord | undefined> {
      const { tenant, customer } = scope;
      const row = await rows.migrations.findOne({ _id: tenantKey(tenant, no) });
      const own = row && (customer === undefined || row.customer === customer);
      return own && isWithinPeriod(scope, row.record.openedAt) ? row.record : undefined;
    },
    /** The run that a reload of this one has opened. Unscoped: the caller must have read the run. */
    successorOf: async ({ tenant, site, no }: MigrationRecord): Promise<MigrationRecord | undefined> =>
      (await rows.migrations.findOne({ tenant, site, 'record.replaces': no }))?.record,
    /** Newest first. */
    async list(
      scope: Scope,
      { state, site, customer, open, limit, cursor }: MigrationFilter,
    ): Promise<Page<MigrationRecord>> {
      const own = reach(scope, 'migration.read');
      const foreign = customer !== undefined && (own?.customer ?? customer) !== customer;
      if (!own || foreign) return { items: [] };
      return readPage(rows.migrations, {
        filter: {
          ...own,
          ...(open === undefined ? {} : { open }),
          ...(state === undefined ? {} : { state }),
          ...(site === undefined ? {} : { site }),
          ...(customer === undefined ? {} : { customer }),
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

export type MigrationRepository = ReturnType<typeof migrationRepository>;
