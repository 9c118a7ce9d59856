/** Chooses the workflows to examine. The cost of a pass is bounded, however many records are open. */
import { type WatchedKind, watchedKinds } from '@perennial/store/platform/watchdog/port';
import { parseWorkflowId } from '@perennial/temporal/ids';
import type { Inspection } from '@perennial/temporal/inspect';
import { taskQueues } from '@perennial/temporal/task-queues';
import { failingWorkflows, stoppedWorkflows } from '@perennial/temporal/troubled-workflows';
import { type Watching, withinMs } from './context.ts';
import { type Conditions, examine } from './examine.ts';

/** What one pass may spend on the open records of each kind. Reading a history costs about as much as four status checks. */
const sweepBudget = 40;
const historyCost = 4;
/** A small desk's few records would otherwise be examined in every pass. */
const minRoundMs = 60_000;
const maxSuspects = 200;
const maxOverdue = 10;
const overdueAfterMs = 20_000;
const verifiedForMs = 10 * 60_000;
/** Temporal's lists lag behind its workflows. */
const listLagMs = 15_000;

type Verified = Pick<Inspection, 'runId' | 'historyLength'> & { at: number };

export const patrolOf = (
  context: Watching,
): ((conditions: Conditions, isOver: () => boolean) => Promise<void>) => {
  const {
    store: { watchdog },
    client,
    now,
    taskQueue = taskQueues.flow,
  } = context;
  const cursors = new Map<WatchedKind, string>();
  const roundsBegun = new Map<WatchedKind, number>();
  const verified = new Map<string, Verified>();
  let listedAt = Date.now() - 86_400_000;

  const noteTroubled = async (): Promise<void> => {
    const at = Date.now();
    const lists = await withinMs(context, 10_000, () =>
      Promise.all([
        stoppedWorkflows(client, taskQueue, listedAt - listLagMs),
        failingWorkflows(client, taskQueue),
      ]),
    );
    for (const workflowId of lists.flat()) await watchdog.suspect(workflowId);
    listedAt = at;
  };

  /** Returns the cost. A fault costs nothing, so that a sweep goes on at once through the records of a lost server. */
  const visit = async (workflowId: string, conditions: Conditions): Promise<number> => {
    const id = parseWorkflowId(workflowId);
    if (!id) return 0;
    const last = verified.get(workflowId);
    // A history that has become shorter was restored from a dump.
    const isVerified = (run: Inspection): boolean =>
      last?.runId === run.runId && last.historyLength <= run.historyLength;
    const { fault, run } = await examine(context, { ...id, workflowId }, conditions, isVerified);
    verified.delete(workflowId);
    if (fault || !run) return fault ? 0 : 1;
    const at = last && isVerified(run) ? last.at : now();
    verified.set(workflowId, { runId: run.runId, historyLength: run.historyLength, at });
    return isVerified(run) ? 1 : historyCost;
  };

  return async (conditions, isOver) => {
    for (const [workflowId, { at }] of verified) if (now() - at > verifiedForMs) verified.delete(workflowId);
    const visited = new Set<string>();
    const visitOnce = async (workflowId: string): Promise<number> => {
      if (visited.has(workflowId)) return 0;
      visited.add(workflowId);
      return visit(workflowId, conditions);
    };
    const visitAll = async (ids: string[], before?: (id: string) => Promise<void>): Promise<void> => {
      for (const workflowId of ids) {
        if (isOver()) return;
        await before?.(workflowId);
        await visitOnce(workflowId);
      }
    };
    const sweep = async (kind: WatchedKind): Promise<void> => {
      if (!cursors.has(kind)) {
        const lastAt = roundsBegun.get(kind) ?? 0;
        // After an outage, Temporal may have come back from a dump.
        if (lastAt >= conditions.steadySince && now() - lastAt < minRoundMs) return;
        roundsBegun.set(kind, now());
      }
      const ids = await watchdog.open(kind, maxSuspects, cursors.get(kind));
      let spent = 0;
      for (const workflowId of ids) {
        if (spent >= sweepBudget || isOver()) return;
        cursors.set(kind, workflowId);
        spent += await visitOnce(workflowId);
      }
      if (ids.length < maxSuspects) cursors.delete(kind);
    };

    const before = now() - overdueAfterMs;
    const isAnyOverdue = await watchdog.isAnyOverdue(before);
    if (isAnyOverdue) await visitAll(await watchdog.overdue('P1', before, maxSuspects));
    await noteTroubled().catch((err: unknown) =>
      context.logger.warn({ err }, 'failed to list stopped and failing workflows; will retry'),
    );
    await visitAll(await watchdog.suspects(maxSuspects), (workflowId) => {
      verified.delete(workflowId);
      return watchdog.clearSuspect(workflowId);
    });
    await visitAll(await watchdog.sampleStalls(maxSuspects));
    if (isAnyOverdue)
      for (const level of ['P2', 'P3', 'P4'] as const)
        await visitAll(await watchdog.overdue(level, before, maxOverdue));
    for (const kind of watchedKinds) await sweep(kind);
  };
};
