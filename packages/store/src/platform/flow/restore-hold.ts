/** A restored run may be behind what has really happened at its site, so it is held until a person has checked. */

import { restoredSignal } from '@perennial/domain/platform/flow/restore-hold/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { appendAudit } from '../audit/append.ts';
import { entryOf } from '../audit/entry.ts';
import { startJob, startJobs, startKey } from '../start/row.ts';
import type { RestoreHold } from './port.ts';

export type RunKind = 'migration' | 'upgrade';

const runsOf = ({ rows }: StoreContext, kind: RunKind) =>
  kind === 'migration' ? rows.migrations : rows.upgrades;

const signalId = (kind: RunKind, tenant: string, no: string): string => `${kind}/${tenant}/${no}#restored`;

/** In a stream of its own: the run's stream is numbered by its workflow. */
const audit = (
  { rows, now }: StoreContext,
  session: Session,
  scope: Scope,
  { no, action, reason }: { no: string; action: string; reason: string },
): Promise<void> =>
  appendAudit(rows, session, [
    entryOf(scope, { type: 'restore-hold', id: no, action, at: now(), record: { no, action }, reason }),
  ]);

/** Also queues the signal that pauses the workflow, for when the services are back. */
export const holdRun = (
  store: StoreContext,
  scope: Scope,
  { kind, no, hold }: { kind: RunKind; no: string; hold: RestoreHold },
): Promise<void> =>
  store.transact(async (session) => {
    const { tenant, actor, requestId } = scope;
    const at = store.now();
    const reason = `Restored from the backup of ${new Date(hold.backupAt).toISOString()}. Check the site's real state, then resume with a note.`;
    await runsOf(store, kind).updateOne(
      { _id: `${tenant}/${no}` },
      { $set: { restoreHold: hold } },
      { session },
    );
    const pause = { name: 'pause', id: `restored:${at}`, actor, receivedAt: at, requestId, body: { reason } };
    const input = {
      kind: 'signal',
      workflowId: `${kind}/${tenant}/${no}`,
      signal: restoredSignal,
      args: [pause],
    };
    const job = startJob({ id: signalId(kind, tenant, no), tenant, input, dueAt: at });
    await startJobs(store.rows).replaceOne({ _id: job._id }, job, { session, upsert: true });
    await audit(store, session, scope, { no, action: 'restore-hold.placed', reason });
  });

export const restoreHolds = (store: StoreContext, kind: RunKind) => {
  const runs = runsOf(store, kind);
  return {
    async restoreHold(tenant: string, no: string): Promise<RestoreHold | undefined> {
      return (await runs.findOne({ _id: `${tenant}/${no}` }, { projection: { restoreHold: 1 } }))
        ?.restoreHold;
    },
    /** Lifts the hold and records who confirmed the site's state. Does nothing without a hold. */
    confirmRestore: (scope: Scope, no: string, note: string): Promise<void> =>
      store.transact(async (session) => {
        const { tenant } = scope;
        const { modifiedCount } = await runs.updateOne(
          { _id: `${tenant}/${no}` },
          { $unset: { restoreHold: '' } },
          { session },
        );
        if (modifiedCount === 0) return;
        await store.rows.jobs.deleteOne({ _id: startKey(signalId(kind, tenant, no)) }, { session });
        await audit(store, session, scope, { no, action: 'restore-hold.confirmed', reason: note });
      }),
  };
};

export type RestoreHolds = ReturnType<typeof restoreHolds>;
