import {
  approvalProjector,
  historyOf,
  migrationProjector,
  type Projector,
  pastProjections,
  type RecoveryStore,
  replayProjections,
  ticketProjector,
  upgradeProjector,
  type Versioned,
} from '@perennial/features/customers/recovery/replay-projections';
import type { Store } from '@perennial/features/store';
import { DivergedEvents, MissingEvents } from '@perennial/store/platform/flow/conflicts';
import { Context } from '@temporalio/activity';

/**
 * The store as activities use it. A projection that finds the store behind its workflow, as after a restore that nobody
 * reported, first recovers the lost events: once a later event is written, they can no longer be added.
 */
export const selfHealing = <S extends RecoveryStore & Pick<Store, 'watchdog'>>(store: S): S => {
  const healing =
    <R extends Versioned, P extends { record: R }, F extends { workflowId: string }, Out>(
      projector: Projector<R, P>,
      write: (flush: F) => Promise<Out>,
    ) =>
    async (flush: F): Promise<Out> => {
      try {
        return await write({ ...flush, contiguous: true });
      } catch (e) {
        if (e instanceof DivergedEvents) await store.watchdog.suspect(flush.workflowId);
        if (!(e instanceof MissingEvents)) throw e;
      }
      const { input, projections } = await historyOf(Context.current().client, projector, flush.workflowId);
      const past = pastProjections(projections, false);
      await replayProjections(store, projector, flush.workflowId, { input, projections: past });
      // A gap remains only where Temporal has deleted an earlier run; the workflow must go on regardless.
      return write(flush);
    };
  const { tickets, approvals, migrations, upgrades } = store;
  return {
    ...store,
    tickets: { ...tickets, flush: healing(ticketProjector, tickets.flush) },
    approvals: { ...approvals, flush: healing(approvalProjector, approvals.flush) },
    migrations: { ...migrations, flush: healing(migrationProjector, migrations.flush) },
    upgrades: { ...upgrades, flush: healing(upgradeProjector, upgrades.flush) },
  };
};
