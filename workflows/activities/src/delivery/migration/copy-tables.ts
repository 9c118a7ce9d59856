import { beginTable } from '@perennial/connectors/database/ledger/begin-table';
import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { recordWrites } from '@perennial/connectors/database/reload/ledger';
import type { MigrationStepActivities } from '@perennial/definitions/delivery/migration/activities';
import { eachOfBatch } from './batch.ts';
import { copyChunks } from './copy-lane.ts';
import type { StepDeps } from './deps.ts';
import { stepOfTarget, withSource } from './open-run.ts';
import { openTable } from './open-table.ts';
import { passed } from './step-result.ts';
import { waitForLaneSlot } from './wait-for-lane-slot.ts';

/** A bucket is about 2,000 rows. A table with more was underestimated and gets its own lanes. */
const maxBuckets = 32;

/** One lane that goes from table to table with the same connections. */
export const copyTables =
  (deps: StepDeps): MigrationStepActivities['copyTables'] =>
  (of) => {
    let tries = 0;
    return stepOfTarget(deps, of, async (target, beats, reached) => {
      const since = beats.since + tries++;
      await createLedger(target.target);
      const seat = await waitForLaneSlot(target, beats, async () => false);
      // Limits were set by hand meanwhile, and a table's own workflow shows what it waits for.
      if (seat === undefined) return passed({ alone: of.tables.slice(0, 1) });
      return withSource(target, async (run) => {
        reached();
        const writer = await run.connect();
        return eachOfBatch(of.tables, beats.signal, async (table) => {
          const open = await openTable(run, table);
          const begun = { run: run.run, name: table, planHash: of.planHash, spec: open.spec };
          await recordWrites(run.target, run.run, begun.name, open.writes);
          if ((await beginTable(run.target, run.source, begun)) > maxBuckets)
            return { alone: true, stop: true };
          const lane = { table, lane: 0, chunks: Number.POSITIVE_INFINITY };
          const {
            done,
            chunks: _,
            ...counts
          } = await copyChunks(run, open, lane, beats, { seat, since, writer });
          return done ? { counts } : { alone: true, stop: true };
        });
      });
    });
  };
