import { migrationWork } from '@perennial/domain/contracts/entitlement/service-of';
import { usesAllowance } from '@perennial/domain/delivery/migration/run/rules';
import type { Meter } from '../../contracts/entitlement/meter.ts';
import type { StoreContext } from '../../core/context.ts';
import { flushFlow } from '../../platform/flow/flush.ts';
import { readPlan } from '../../platform/flow/plans.ts';
import { syncIssues } from '../migration-issue/sync.ts';
import { planKind } from './plan-kind.ts';
import type { MigrationFlush } from './port.ts';
import { refOf, rowOf } from './row.ts';

/** Scope-free: the record carries its tenant. Idempotent; an older one adds only events that are missing. */
export const flushMigration =
  (store: StoreContext, meter: Meter) =>
  async ({ workflowId, runId, record, events, deliveries, contiguous }: MigrationFlush): Promise<void> => {
    const { rows, now } = store;
    const edited = events.some(({ kind }) => kind === 'plan-edited');
    // Plans are immutable, so reading outside the transaction is safe.
    const stored = edited ? await readPlan(planKind(rows), record.tenant, record.planHash) : undefined;
    await flushFlow(store, {
      collection: rows.migrations,
      row: rowOf(record),
      of: refOf(record),
      record,
      events,
      deliveries,
      contiguous,
      cause: { workflowId, runId },
      also: async ({ session, isNewest }) => {
        if (!isNewest) return;
        await syncIssues(rows, session, record, { at: now(), plan: stored?.plan });
        if (record.outcome === undefined) return;
        const customers = [record.customer];
        const deliveredAt = record.finish?.at ?? record.updatedAt;
        await meter.settle(session, { ...record, deliveredAt }, migrationWork, {
          customers,
          served: usesAllowance(record) ? customers : [],
        });
      },
    });
  };
