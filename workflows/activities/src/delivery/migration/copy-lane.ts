import { ownerOf } from '@perennial/connectors/database/ledger/claim';
import { leftOf } from '@perennial/connectors/database/ledger/left';
import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { writeLateRows } from '@perennial/connectors/database/load/late-rows';
import { StoppedByRule } from '@perennial/connectors/database/load/map-chunk';
import { runLane } from '@perennial/connectors/database/load/run-lane';
import type { CopyActivities, LaneResult } from '@perennial/definitions/delivery/migration/activities';
import { noRows } from '@perennial/domain/delivery/migration/accounts/rules';
import { errorText } from '@perennial/messages/coded-error';
import { permanentFailure } from '../../platform/flow/failure.ts';
import { countsOf } from './counts-of.ts';
import type { StepDeps } from './deps.ts';
import { failOnPermanentError } from './fail-on-permanent-error.ts';
import type { Heartbeat } from './heartbeat.ts';
import { stepOfTarget, withSource } from './open-run.ts';
import { type OpenTable, openTable } from './open-table.ts';
import type { OpenRun } from './run-context.ts';
import { sleep } from './sleep.ts';
import { maxWaitMs, paceOfLane } from './throttle.ts';
import { waitForLaneSlot } from './wait-for-lane-slot.ts';

/** Poll interval for chunks released by other lanes. */
const pollMs = 500;

type Lane = { table: string; lane: number; chunks: number };

/** `writer`: the session that writes the rows. */
export const copyChunks = async (
  run: OpenRun,
  { spec, mapper, writes, collisions }: OpenTable,
  { table, lane, chunks: most }: Lane,
  { signal, beat, waits, silenceMs }: Heartbeat,
  { seat, since, writer }: { seat: number; since: number; writer: OpenRun['target'] },
): Promise<LaneResult> => {
  let isOver = false;
  const over = (): void => {
    isOver = true;
  };
  const job = {
    source: run.source,
    spec,
    target: writer,
    ledger: run.target,
    schema: run.schema,
    writes,
    mapper,
    collisions,
    run: run.run,
    name: table,
    owner: ownerOf(`lane ${lane}`, since),
    // The lease expires together with Temporal's heartbeat timeout.
    leaseMs: silenceMs,
    signal,
    most,
    pace: paceOfLane(run, { seat, signal, waits, over }),
    beat,
  };
  for (;;) {
    const { chunks, fenced } = await runLane(job);
    // Ignored if this attempt was abandoned; otherwise the retry continues the copy.
    if (fenced && chunks === 0) throw new Error('another lane was given the chunk');
    const left = await leftOf(run.target, run.run, table);
    if (chunks > 0 || left === 0 || isOver) {
      const counts = await countsOf(run, table);
      if (left > 0 || counts.quarantined === 0) return { ...counts, chunks, done: left === 0 };
      await writeLateRows({ ...job, beat: () => beat(noRows) });
      return { ...(await countsOf(run, table)), chunks, done: true };
    }
    // Other lanes hold the remaining chunks. If one has crashed, its lease will expire.
    await sleep(pollMs, signal);
  }
};

export const copyLane =
  (deps: StepDeps): CopyActivities['copyLane'] =>
  (of) => {
    let tries = 0;
    const turn = stepOfTarget(deps, of, async (target, beats, reached) => {
      // Increment after each outage to release the previous try's claims. The next attempt's value is higher
      // still.
      const since = beats.since + tries++;
      // A load started by an earlier release may lack some ledger tables.
      await createLedger(target.target);
      const isLeft = async (): Promise<boolean> => (await leftOf(target.target, target.run, of.table)) > 0;
      const until = Date.now() + maxWaitMs;
      const seat = await waitForLaneSlot(target, beats, async () => Date.now() < until && (await isLeft()));
      if (seat === undefined) {
        // Check before reading the counts, so that they are complete if `done` is true.
        const done = !(await isLeft());
        return { ...(await countsOf(target, of.table)), chunks: 0, done };
      }
      return withSource(target, async (run) => {
        reached();
        try {
          const open = await openTable(run, of.table);
          return await copyChunks(run, open, of, beats, { seat, since, writer: await run.connect() });
        } catch (error) {
          if (error instanceof StoppedByRule) throw permanentFailure(errorText(error), 'migration.stopped');
          throw error;
        }
      });
    });
    return failOnPermanentError(turn);
  };
