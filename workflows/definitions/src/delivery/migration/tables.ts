/** Dispatches a load's tables wave by wave, and tracks their progress and failures. */
import { maxPlanTables } from '@perennial/domain/delivery/migration/plan/rules';
import { loadOf } from '@perennial/domain/delivery/migration/run/load/rules';
import type { MigrationRecord, TableRun } from '@perennial/domain/delivery/migration/run/rules';
import { english, fromField, msg, type Text, toField } from '@perennial/messages/plain';
import type { StepResult } from './activities.ts';
import { inBatches, isBatched, nextBatch } from './batches.ts';
import { block, type Draft } from './draft.ts';
import { isDone, type StepName } from './keys.ts';
import type { WorkflowState } from './state.ts';
import type { TableProgress } from './table-progress.ts';

/** Tables copied side by side; each has its lanes. */
const copiedAtOnce = 4;

const none = { read: 0, written: 0, quarantined: 0, merged: 0 } as const;

const fresh = ({
  name,
  wave,
  rows,
  small,
}: Pick<TableRun, 'name' | 'wave' | 'rows' | 'small'>): TableRun => ({
  name,
  wave,
  rows,
  ...(small ? { small } : {}),
  ...none,
  state: 'planned',
  attempt: 0,
  rate: 0,
});

export const handleTables = (
  { state: { record } }: Draft,
  found: StepResult['tables'] = [],
): Text | undefined => {
  if (found.length === 0) return msg('run.noTables');
  if (found.length > maxPlanTables)
    return msg('run.tooManyTables', { count: found.length, max: maxPlanTables });
  if (new Set(found.map((t) => t.name)).size < found.length) return msg('run.duplicateTable');
  record.tables = found.map(fresh);
  return undefined;
};

/** Skips tables being copied, whose child workflows report their own counts. */
export const updateCounts = ({ tables }: MigrationRecord, accounts: StepResult['accounts'] = []): void => {
  const byName = new Map(tables.map((table) => [table.name, table]));
  for (const { name, read, written, quarantined, merged } of accounts) {
    const table = byName.get(name);
    if (table && table.state !== 'copying') Object.assign(table, { read, written, quarantined, merged });
  }
};

/** Resets all tables to `planned`, discarding rehearsal progress. */
export const resetTables = ({ state: { record } }: Draft): void => {
  record.tables = record.tables.map(fresh);
  delete record.copiedBy;
};

/** What precedes the first row of the load. For a load-only plan `startDelta` only suspends the target's triggers. */
export const loadSteps: readonly StepName[] = ['startDelta'];

const copies = (state: WorkflowState): boolean => {
  const { record } = state;
  if (state.isUnconfirmed) return false;
  if (record.phase === 'load') return loadSteps.every((step) => isDone(state, step));
  if (record.phase === 'rehearsal') return isDone(state, 'prepareRehearsal');
  return record.phase === 'verify';
};

/** Starts the next tables of the first incomplete wave. */
export const startNextTables = ({ state, now }: Draft): void => {
  const { record } = state;
  if (record.pausedAt !== undefined || record.abort || !copies(state)) return;
  const open = record.tables
    .filter((t) => ['planned', 'copying', 'parked'].includes(t.state))
    .sort((a, b) => a.wave - b.wave);
  const begin = (table: TableRun, more: Partial<TableRun>): void => {
    Object.assign(table, { state: 'copying', attempt: table.attempt + 1, startedAt: now, ...more });
    delete table.endedAt;
    state.unshown = true;
  };
  let free = copiedAtOnce - inBatches(open.filter((t) => t.state === 'copying')).length;
  // Large tables first: they decide how long the wave takes.
  for (const table of open) {
    if (table.wave !== open[0]?.wave || free <= 0) break;
    if (table.state !== 'planned' || isBatched(record, table)) continue;
    free -= 1;
    begin(table, { heardAt: now });
  }
  for (; free > 0; free -= 1) {
    const tables = nextBatch(record, open);
    if (!tables[0]) return;
    const batch = record.tables.indexOf(tables[0]);
    for (const table of tables) begin(table, { batch });
  }
};

const copyingTable = (
  record: MigrationRecord,
  of: Pick<TableProgress, 'load' | 'table' | 'attempt'>,
): TableRun | undefined =>
  of.load === loadOf(record)
    ? record.tables.find((t) => t.name === of.table && t.attempt === of.attempt && t.state === 'copying')
    : undefined;

export const blockTable = (
  draft: Draft,
  of: Pick<TableProgress, 'load' | 'table' | 'attempt'>,
  reason: Text,
): void => {
  const table = copyingTable(draft.state.record, of);
  if (!table) return;
  table.state = 'parked';
  table.endedAt = draft.now;
  // During an abort, a stopped copy is expected.
  if (!draft.state.record.abort)
    block(draft, { step: 'copy', table: table.name, ...toField('reason', reason), waivable: false });
};

export const handleProgress = (draft: Draft, progress: TableProgress): void => {
  const { state, now } = draft;
  const table = copyingTable(state.record, progress);
  if (!table) return;
  const { read, written, quarantined, merged } = progress;
  const elapsed = now - (table.startedAt ?? now);
  const gained = Math.max(0, read - table.read);
  Object.assign(table, { read, written, quarantined, merged, heardAt: now });
  table.rate = elapsed > 0 ? Math.round((Math.max(read, gained) * 1_000) / elapsed) : table.rate;
  state.unshown = true;
  if (progress.state === 'copied') {
    table.state = 'copied';
    table.endedAt = now;
    delete table.silences;
  }
  if (progress.state !== 'parked') return;
  const { reason = english('run.workflowSilent') } = progress;
  blockTable(draft, progress, fromField('reason', { ...progress, reason }));
};

/** Queues a table to resume its copy from the ledger and be verified again. */
export const queueTableAgain = ({ state: { record } }: Draft, name: string): void => {
  const table = record.tables.find((t) => t.name === name);
  if (!table || table.state === 'copying') return;
  table.state = 'planned';
  delete table.verdict;
  delete table.small;
  delete table.batch;
};
