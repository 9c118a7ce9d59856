import { beginTable } from '@perennial/connectors/database/ledger/begin-table';
import { leftOf } from '@perennial/connectors/database/ledger/left';
import { createLedger } from '@perennial/connectors/database/ledger/tables';
import { writeLateRows } from '@perennial/connectors/database/load/late-rows';
import { recordWrites } from '@perennial/connectors/database/reload/ledger';
import type { CopyActivities } from '@perennial/definitions/delivery/migration/activities';
import { countsOf } from './counts-of.ts';
import type { StepDeps } from './deps.ts';
import { failOnPermanentError } from './fail-on-permanent-error.ts';
import { stepOfTarget, withSource } from './open-run.ts';
import { openTable } from './open-table.ts';
import { waitForLaneSlot } from './wait-for-lane-slot.ts';

export const planTable =
  (deps: StepDeps): CopyActivities['planTable'] =>
  (of) => {
    const planned = stepOfTarget(deps, of, async (target, beats, reached) => {
      await createLedger(target.target);
      await waitForLaneSlot(target, beats, async () => true);
      return withSource(target, async (run) => {
        reached();
        const open = await openTable(run, of.table);
        await recordWrites(run.target, run.run, of.table, open.writes);
        // The bucket count reflects the table's size and caps the lanes: a single chunk needs only one.
        const lanes = await beginTable(run.target, run.source, {
          run: run.run,
          name: of.table,
          planHash: of.planHash,
          spec: open.spec,
          rows: open.sourceTable.rows,
        });
        const done = (await leftOf(run.target, run.run, of.table)) === 0;
        // On a retry of a copied table, missing parents may have arrived since.
        if (done) {
          const { target: client, schema, run: load } = run;
          await writeLateRows({
            ...open,
            target: client,
            schema,
            run: load,
            name: of.table,
            signal: beats.signal,
          });
        }
        return { ...(await countsOf(run, of.table)), done, lanes };
      });
    });
    return failOnPermanentError(planned);
  };
