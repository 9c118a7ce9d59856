/** Divides a loaded mirror into what each entry of the plan has written to each table. */
import { inBatches } from '@perennial/connectors/database/delivery/batches';
import type { MirrorState } from '@perennial/connectors/database/delivery/mirror-state';
import type { Part } from '@perennial/connectors/database/delivery/port';
import {
  deliveredColumns,
  readStaged,
  type Staged,
} from '@perennial/connectors/database/delivery/staged-rows';
import type { Plan, TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { mappedReferences } from '../mapping/references.ts';
import { openTable } from '../open-table.ts';
import type { OpenRun } from '../run-context.ts';

/** `content`: the columns that are the same whichever run loads a row. */
export type StagedPart = Part & { staged: Staged; content: string[] };

/** A query counts by what it says, so that renaming it changes nothing. */
export const originOf = ({ queries }: Plan, { from, where = '' }: TablePlan): Part['origin'] => {
  const query = queries?.find(({ name }) => name === from);
  return { from: query ? JSON.stringify({ ...query, name: '' }) : from, where };
};

export const partsOf = async (
  run: OpenRun,
  { tables, hasReplaced = false }: MirrorState,
  signal: AbortSignal,
): Promise<StagedPart[]> => {
  const parts: StagedPart[] = [];
  const isLive = run.plan.loadOnly ? undefined : true;
  for (const entry of run.plan.tables)
    for (const write of (await openTable(run, entry.name)).writes) {
      const table = tables.find(({ name }) => name === write.table);
      if (!table) throw new Error(`The staging database has no mirror of ${write.table}.`);
      const mapped = [...write.columns];
      const identity = write.upsertKey.length > 0 ? [...write.upsertKey] : mapped;
      const staged = {
        schema: run.schema,
        table,
        shared: write.shared,
        mapped,
        identity,
        // A live mirror must have the target's own keys.
        replaces: hasReplaced && !isLive,
      };
      const columns =
        write.table === entry.to
          ? entry.columns
          : (entry.splits ?? []).flatMap((split) => (split.into === write.table ? split.columns : []));
      const ids = columns.flatMap(({ to, value }) => ('newId' in value || 'idOf' in value ? to : []));
      parts.push({
        table: table.name,
        entry: entry.name,
        origin: originOf(run.plan, entry),
        columns: deliveredColumns(staged),
        references: mappedReferences(run.plan, entry, table.name),
        isLive,
        batches: (skip, after) =>
          inBatches(readStaged(run.connect, staged, isLive ? { after } : { skip }, signal)),
        staged,
        // A row that only refers to new rows may well equal an older one in its other columns.
        content: columns.some(({ value }) => 'idOf' in value)
          ? []
          : mapped.filter((name) => !ids.includes(name)),
      });
    }
  return parts;
};
