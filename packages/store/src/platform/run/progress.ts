/** What the carrying out of a run writes: its rounds, its items' outcomes, its end. */
import { systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf } from '../../core/hash.ts';
import { failRow, leaseRows } from '../../core/queue.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { appendAudit } from '../audit/append.ts';
import { removeJob, setJobDue } from '../job/write.ts';
import type { ClockMove, RunHead, RunJob, RunTarget, RunTask } from './port.ts';
import { headOf, itemRows, type RunItemRow, type RunRow } from './row.ts';

export const runProgress = (store: StoreContext) => {
  const { rows, transact, now } = store;
  const jobOf = async (row: RunRow) => {
    const { tenant, id } = row;
    const found = await rows.runItems
      .find({ tenant, run: id, state: { $in: ['planned', 'queued', 'parked'] } })
      .project<Pick<RunItemRow, 'state' | 'ticket' | 'dueAt'>>({ state: 1, ticket: 1, dueAt: 1 })
      .toArray();
    const open = found.filter((i) => i.state !== 'parked');
    return {
      ...headOf(row),
      round: row.round,
      attempts: row.attempts,
      open: open.length,
      nextItemAt: open.reduce((first, { dueAt }) => Math.min(first, dueAt), open[0]?.dueAt ?? 0),
      failed: found.filter((i) => i.state === 'parked').map((i) => i.ticket),
    };
  };
  const updateRun = async ({ tenant, id }: RunHead, set: Partial<RunRow>): Promise<void> => {
    await rows.runs.updateOne({ _id: tenantKey(tenant, id) }, { $set: set });
  };
  return {
    /** The tenant's runs that have taken effect and have not listed their tickets yet. */
    async notBegun(tenant: string, at: number): Promise<RunJob[]> {
      const found = await rows.runs
        .find({ state: 'queued', tenant, round: 0, effectiveFrom: { $lte: at } })
        .toArray();
      return Promise.all(found.map(jobOf));
    },
    /** Undefined if the run is absent or done. */
    async pending(tenant: string, id: string): Promise<RunJob | undefined> {
      const row = await rows.runs.findOne({ _id: tenantKey(tenant, id), state: 'queued' });
      return row ? jobOf(row) : undefined;
    },
    /** Adds a round of items in place of those that were only planned. The first round starts the run. */
    addRound: (run: RunHead, round: number, targets: RunTarget[], lookAgainAt: number): Promise<void> =>
      transact(async (session) => {
        const { tenant, id } = run;
        const _id = tenantKey(tenant, id);
        const row = await rows.runs.findOne({ _id }, { session });
        // Somebody else's turn came first, or its answer got lost.
        if (!row || row.round >= round) return;
        await rows.runItems.deleteMany({ tenant, run: id, state: 'planned' }, { session });
        const items = itemRows(tenant, id, targets, { round, state: 'queued', at: now() });
        if (items.length > 0) await rows.runItems.insertMany(items, { session });
        const set = { round, dueAt: lookAgainAt, attempts: 0, startedAt: row.startedAt ?? now() };
        await setJobDue(rows, 'sla-recalculation', run, lookAgainAt, session);
        await rows.runs.updateOne({ _id }, { $set: set }, { session });
      }),
    async lookAgain(run: RunHead, at: number, error?: string): Promise<void> {
      await updateRun(run, { dueAt: at, ...(error === undefined ? {} : { error }) });
      await setJobDue(rows, 'sla-recalculation', run, at);
    },
    end: (run: RunHead): Promise<void> =>
      transact(async (session) => {
        const { tenant, id, requestId } = run;
        const _id = tenantKey(tenant, id);
        const row = await rows.runs.findOne({ _id }, { session });
        if (!row || row.state === 'done') return;
        const at = now();
        const set = { state: 'done', endedAt: at } as const;
        await rows.runs.updateOne({ _id }, { $set: set }, { session });
        await removeJob(rows, session, 'sla-recalculation', run);
        const { id: actor, kind } = systemActor;
        await appendAudit(rows, session, [
          {
            tenant,
            stream: `run/${id}`,
            at: new Date(at).toISOString(),
            actor: { id: actor, kind },
            action: 'run.done',
            record: { type: 'run', id, rev: 2, hash: hashOf(headOf({ ...row, ...set })) },
            changes: [{ path: '/endedAt', old: null, new: at }],
            cause: { requestId },
          },
        ]);
      }),
    async leaseItems(run: RunHead, at: number, leaseMs: number, limit: number): Promise<RunTask[]> {
      const leased = await leaseRows(rows.runItems, at, leaseMs, limit, {
        tenant: run.tenant,
        run: run.id,
      });
      return leased.map(({ _id, ticket, contract, clocks, round, attempts }) => ({
        id: _id,
        run,
        ticket,
        contract,
        clocks,
        round,
        attempts,
      }));
    },
    async itemDone(id: string, { clocks, note }: { clocks: ClockMove[]; note?: string }): Promise<void> {
      await rows.runItems.updateOne(
        { _id: id },
        { $set: { state: 'done', clocks, ...(note === undefined ? {} : { note }) } },
      );
    },
    async itemFailed(id: string, error: string, retryAt: number, park: boolean): Promise<void> {
      await failRow(rows.runItems, id, { error, retryAt, park });
    },
  };
};
