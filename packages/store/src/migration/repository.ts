import { isWithinPeriod } from '@perennial/domain/access/period';
import { migrationWork } from '@perennial/domain/entitlement/service-of';
import type { StoreContext } from '../core/context.ts';
import { textCursor } from '../core/cursor.ts';
import { inPeriod, positionAt, reach } from '../core/reach.ts';
import { readPage } from '../core/read-page.ts';
import type { Meter } from '../entitlement/meter.ts';
import { openFlow } from '../flow/open.ts';
import { addPlan, readPlan } from '../flow/plans.ts';
import { restoreHolds } from '../flow/restore-hold.ts';
import { syncIssues } from '../migration-issue/sync.ts';
import { numberAllocator } from '../ticket/number.ts';
import { flushMigration } from './flush.ts';
import { planKind } from './plan-kind.ts';
import type { MigrationRepository } from './port.ts';
import { migrationKey, rowOf } from './row.ts';

export const migrationRepository = (store: StoreContext, meter: Meter): MigrationRepository => {
  const { rows, transact, now } = store;
  const draw = numberAllocator(store, 'migration');
  const kind = planKind(rows);
  return {
    ...restoreHolds(store, 'migration'),
    nextNumber: async (tenant) => `M-${await draw(tenant)}`,
    open: (scope, { plan, record, event, request }) =>
      openFlow(store, scope, {
        plan,
        record,
        event,
        request,
        kind,
        rowOf,
        collection: rows.migrations,
        keyOf: migrationKey,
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
    putPlan: (scope, plan, { no, reason }) =>
      transact(async (session) => {
        const _id = migrationKey(scope.tenant, no);
        const run = await rows.migrations.findOne({ _id }, { session });
        if (!run) throw new Error(`a plan for ${no}, which is not there`);
        const of = { customer: run.customer, no, at: now(), reason };
        return addPlan(rows, session, kind, scope, plan, of);
      }),
    plan: (tenant, hash) => readPlan(kind, tenant, hash),
    flush: flushMigration(store, meter),
    async get(scope, no) {
      const { tenant, customer } = scope;
      const row = await rows.migrations.findOne({ _id: migrationKey(tenant, no) });
      const own = row && (customer === undefined || row.customer === customer);
      return own && isWithinPeriod(scope, row.record.openedAt) ? row.record : undefined;
    },
    successorOf: async ({ tenant, site, no }) =>
      (await rows.migrations.findOne({ tenant, site, 'record.replaces': no }))?.record,
    async list(scope, { state, site, customer, open, limit, cursor }) {
      const own = reach(scope, 'migration.read');
      const foreign = customer !== undefined && (own?.customer ?? customer) !== customer;
      if (!own || foreign) return { items: [] };
      const before = textCursor(cursor);
      const { position } = { position: {}, ...inPeriod(scope, 'position', positionAt) };
      return readPage(rows.migrations, {
        filter: {
          ...own,
          ...(open === undefined ? {} : { open }),
          ...(state === undefined ? {} : { state }),
          ...(site === undefined ? {} : { site }),
          ...(customer === undefined ? {} : { customer }),
          ...(before === undefined && !scope.period
            ? {}
            : { position: { ...position, ...(before === undefined ? {} : { $lt: before }) } }),
        },
        sort: { position: -1, _id: -1 },
        limit,
        item: (row) => row.record,
        cursorKey: (row) => row.position,
      });
    },
    async dropOpen(tenant) {
      const { deletedCount } = await rows.migrations.deleteMany({ tenant, open: true });
      return deletedCount;
    },
  };
};
