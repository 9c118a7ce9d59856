/**
 * Small tables are copied and verified many to an activity: a workflow for each would cost far more than its rows. A table
 * that gives any trouble leaves its batch and is handled alone, which reports the reason and can be retried by name.
 */
import {
  isLimited,
  type MigrationRecord,
  type TableRun,
} from '@perennial/domain/delivery/migration/run/rules';
import type { StepResult } from './activities.ts';
import type { Draft } from './draft.ts';
import { stepKey, type Work } from './keys.ts';
import type { WorkflowState } from './state.ts';

const maxTables = 100;
const maxRows = 100_000;

/** Limits set by hand are shown and enforced per table. */
export const isBatched = ({ throttle }: MigrationRecord, { small }: TableRun): boolean =>
  small === true && !isLimited(throttle ?? {});

/**
 * The next batch among the tables that are not copied yet, sorted by wave. It is copied in order, so it may go on into the
 * next wave once it holds all that is left of the earlier ones.
 */
export const nextBatch = (record: MigrationRecord, open: readonly TableRun[]): TableRun[] => {
  const batch: TableRun[] = [];
  let rows = 0;
  let lastWave = Number.POSITIVE_INFINITY;
  for (const table of open) {
    if (table.wave > lastWave || batch.length === maxTables || rows >= maxRows) break;
    if (table.state === 'planned' && isBatched(record, table)) {
      batch.push(table);
      rows += table.rows;
    } else lastWave = table.wave;
  }
  return batch;
};

/** One piece of work for each batch among `tables`, and for each table that is in none. */
export const inBatches = (tables: readonly TableRun[]): [TableRun, ...TableRun[]][] => {
  const groups = new Map<number | string, [TableRun, ...TableRun[]]>();
  for (const table of tables) {
    const group = groups.get(table.batch ?? table.name);
    if (group) group.push(table);
    else groups.set(table.batch ?? table.name, [table]);
  }
  return [...groups.values()];
};

export const batchWork = (
  state: WorkflowState,
  step: 'copyTables' | 'verifyTables',
  tables: readonly [TableRun, ...TableRun[]],
): Work => ({
  key: `${stepKey(state, step, tables[0].name)}/${tables[0].attempt}/${tables.length}`,
  step,
  tables: [...tables].sort((a, b) => a.wave - b.wave).map(({ name }) => name),
});

export const copyingBatches = (state: WorkflowState): Work[] =>
  inBatches(state.record.tables.filter((t) => t.state === 'copying' && t.batch !== undefined)).map((tables) =>
    batchWork(state, 'copyTables', tables),
  );

/** `answer`: undefined where the activity has failed as a whole. */
export const handleBatch = (
  { state, now }: Draft,
  { step, tables = [] }: Work,
  answer?: StepResult,
): void => {
  const names = new Set(tables);
  const done = new Map(answer?.accounts?.map(({ name, ...counts }) => [name, counts]));
  const alone = new Set(answer ? answer.alone : tables);
  for (const table of state.record.tables) {
    if (!names.has(table.name)) continue;
    const counts = done.get(table.name);
    if (counts && step === 'copyTables') Object.assign(table, counts, { state: 'copied', endedAt: now });
    else if (counts) Object.assign(table, counts, { state: 'verified', verdict: 'passed' });
    else if (step === 'copyTables') {
      table.state = 'planned';
      delete table.batch;
    }
    if (!alone.has(table.name)) continue;
    delete table.small;
    delete table.batch;
  }
  state.unshown = true;
};
