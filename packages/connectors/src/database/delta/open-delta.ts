import type { RowMapper } from '@perennial/domain/delivery/migration/row/rules';
import type pg from 'pg';
import { createLedger } from '../ledger/tables.ts';
import { prepareStage } from '../load/table-writer.ts';
import type { ReadSpec, WriteSpec } from '../ports.ts';
import { claimDelta, type DeltaClaim } from './claim.ts';
import { type KeyOf, sameKey } from './target-key.ts';
import { type Shape, shapeOf } from './target-rows.ts';

export type DeltaTable = {
  /** The table's name in the plan. */
  name: string;
  /** Source tables whose changes affect it, keyed as in `spec`: its own and those merged into it. */
  from: readonly string[];
  spec: ReadSpec;
  mapper: RowMapper;
  /** The main table first, then those its rows are split into. */
  writes: readonly [WriteSpec, ...WriteSpec[]];
  keyOf: KeyOf;
  /** Per split table, the columns that hold the parent's key, in upsert key order. */
  parentColumns?: Readonly<Record<string, readonly string[]>>;
  collisions: 'merge' | 'quarantine';
  /** `regroupTable` writes its rows. A round of changes only completes its pending deletes. */
  regrouped?: boolean;
};

/** Tables are in plan order: parents before children. */
export type OpenDelta = {
  target: pg.Client;
  schema: string;
  tables: readonly OpenTable[];
};

export type OpenSplit = { write: WriteSpec; parent: readonly string[]; shape: Shape };
export type OpenTable = DeltaTable & {
  hold: DeltaClaim;
  shape: Shape;
  splits: readonly OpenSplit[];
  /** Two source rows may map to one target key, so each key's owner is recorded. */
  keysMeet: boolean;
};

const splitsOf = async (client: pg.Client, schema: string, table: DeltaTable): Promise<OpenSplit[]> => {
  const [main, ...rest] = table.writes;
  return Promise.all(
    rest.map(async (write) => {
      const parent = table.parentColumns?.[write.table];
      if (parent?.length !== main.upsertKey.length || parent.some((c) => !write.columns.includes(c)))
        throw new Error(
          `${table.name}: the columns of ${write.table} that hold the key of ${main.table} have to be named, ${main.upsertKey.length} in all`,
        );
      return {
        write: { ...write, mode: 'upsert' },
        parent,
        shape: await shapeOf(client, schema, write.table),
      };
    }),
  );
};

/**
 * Takes over change application for these tables and fences the previous holder. Throws `NotCopied` if a
 * table's copy is unfinished.
 */
export const openDelta = async (
  target: pg.Client,
  job: { run: string; schema: string; owner: string; tables: readonly DeltaTable[] },
): Promise<OpenDelta> => {
  const { run, schema, owner } = job;
  // A run started by an earlier release may lack some ledger tables.
  await createLedger(target);
  const tables: OpenTable[] = [];
  for (const table of job.tables) {
    if (table.collisions === 'merge' && !table.regrouped)
      throw new Error(
        `${table.name}: of rows that are taken for one it is not known which was written, so their changes cannot be followed; copy the table after the freeze`,
      );
    const [main] = table.writes;
    for (const write of table.writes) await prepareStage(target, schema, { ...write, mode: 'upsert' });
    tables.push({
      ...table,
      shape: await shapeOf(target, schema, main.table),
      keysMeet: !table.regrouped && table.keyOf !== sameKey,
      splits: await splitsOf(target, schema, table),
      hold: await claimDelta(target, { run, name: table.name, owner }),
    });
  }
  return { target, schema, tables };
};
