/** Compares one record in the store with its workflow. */

import { isSameRecord } from '@perennial/domain/platform/flow/identity/rules';
import { DivergedEvents } from '@perennial/store/platform/flow/conflicts';
import { unlessGone } from '@perennial/temporal/failures';
import { type Note, type Reconciling, scopeOf, type Workflow } from './context.ts';
import type { Kind } from './kinds.ts';
import {
  historyOf,
  lostProjections,
  pastProjections,
  replayProjections,
  type Versioned,
} from './replay-projections.ts';

export type Subject = Workflow & {
  /** Temporal listed it, and none of its runs as running. */
  closed: boolean;
};

/** Undefined if there is no such workflow. */
export const statusOf = async ({ client }: Reconciling, workflowId: string): Promise<string | undefined> =>
  (await unlessGone(client.workflow.getHandle(workflowId).describe()))?.status.name;

export const compare = async <R extends Versioned, P extends { record: R }>(
  context: Reconciling,
  kind: Kind<R, P>,
  { workflowId, tenant, no, closed }: Subject,
  note: Note,
): Promise<void> => {
  const { store, client, dryRun } = context;
  const read = () => kind.projector.stored(store, scopeOf(tenant), no);
  const restart = async (record: R, why: string): Promise<boolean> => {
    const obstacle = await kind.restart(context, record);
    note(
      obstacle === undefined ? 'restarted' : 'unresolved',
      obstacle === undefined ? why : `${why}: ${obstacle}`,
    );
    return obstacle === undefined;
  };
  const replace = async (record: R, why: string, isRunning: boolean): Promise<void> => {
    const possible = (await kind.restart({ ...context, dryRun: true }, record)) === undefined;
    if (isRunning && possible && !dryRun)
      await client.workflow.getHandle(workflowId).terminate(`perennial reconcile: ${why}`);
    if ((await restart(record, why)) && !dryRun) await store.starts.done(workflowId);
  };
  const noteLacks = async (record: R, recovered: boolean): Promise<void> => {
    for (const lack of await kind.lacks(record, store, recovered)) note('unresolved', lack);
  };

  // The store before Temporal: on a running system, the workflow can then only seem ahead, which is harmless.
  const stored = await read();
  const isOpen = stored !== undefined && (await kind.isOpen(stored, store));
  if (stored && !isOpen && closed) return;
  const starting = await store.starts.isQueued(workflowId);
  const status = await statusOf(context, workflowId);
  if (status === undefined) {
    if (stored && isOpen && !starting) await replace(stored, 'its workflow was missing', false);
    if (stored && isOpen) await noteLacks(stored, false);
    return;
  }

  const isRunning = status === 'RUNNING';
  const whole = await historyOf(client, kind.projector, workflowId);
  if (stored && !isSameRecord(stored, whole.input.record)) {
    const { customer = 'several customers', openedAt } = whole.input.record;
    const other = `its number was also given to a record of ${customer}, opened at ${new Date(openedAt).toISOString()}`;
    if (!kind.renumber && isRunning)
      return note(
        'unresolved',
        `${other}; check that one in Temporal UI, terminate it and run reconcile again`,
      );
    const moved = dryRun ? undefined : await kind.renumber?.(context, whole);
    if (kind.renumber)
      note('recovered', `${other}, which ${moved ? `is now ${moved.no}` : 'gets a new number'}`);
    else note('unresolved', `${other}, which has ended and cannot be recovered`);
    if (moved) note('unresolved', `notify ${customer} that their ${no} is now ${moved.no}`);
    await replace(stored, 'its workflow id was taken by another record', isRunning);
    if (moved && (await kind.isOpen(moved, store)))
      await restart(moved, `the workflow of ${moved.no} was missing`);
    return;
  }

  // A running workflow writes its pending projection itself, with the notifications.
  const callersDone = !(await store.starts.hasDelayedSignal(workflowId));
  const history = isRunning
    ? { ...whole, projections: pastProjections(whole.projections, callersDone) }
    : whole;
  const current = await read();
  const [firstMissing, lastMissing] = [(current?.seq ?? 1) + 1, history.input.record.seq];
  if (firstMissing <= lastMissing)
    note(
      'unresolved',
      `its events ${firstMissing} to ${lastMissing} are in no history; look them up in the copy of the replaced store`,
    );
  const lost = lostProjections(history.projections, current);
  if (!dryRun && (!current || lost.length > 0))
    await replayProjections(store, kind.projector, workflowId, history, !isRunning).catch((e: unknown) => {
      // The store refused these events before, so no caller was told that they are saved.
      if (!(e instanceof DivergedEvents)) throw e;
    });
  const latest = (dryRun ? lost.at(-1)?.projection.record : await read()) ?? current ?? history.input.record;
  const recovered = !current || (lost.length > 0 && (latest.seq > current.seq || latest.rev > current.rev));
  if (recovered)
    note(
      'recovered',
      current ? `newer events: ${latest.seq - current.seq}` : `the whole record; events: ${latest.seq}`,
    );
  // A history is never erased, so it may have brought a person's data back.
  if (recovered && !dryRun) await store.erasures.sweepUnfinished(scopeOf(tenant));
  // In a dry run the store has not caught up; a workflow that completed has ended its record.
  const stillOpen = dryRun && recovered ? status !== 'COMPLETED' : await kind.isOpen(latest, store);
  if (!isRunning && stillOpen)
    await replace(latest, `its workflow had ended as ${status.toLowerCase()}`, false);
  if (recovered || stillOpen) await noteLacks(latest, recovered);
};
