/** Builds the change sync configuration of a plan table. */

import type { DeltaTable } from '@perennial/connectors/database/delta/open-delta';
import { keyByMapping, keyFromKey, sameKey } from '@perennial/connectors/database/delta/target-key';
import { isRegrouped } from '@perennial/domain/delivery/migration/plan/delta-method';
import { parentColumns } from '@perennial/domain/delivery/migration/plan/parent-columns';
import type { Plan, TablePlan } from '@perennial/domain/delivery/migration/plan/rules';
import { isShared } from '@perennial/domain/delivery/migration/plan/shared-tables';
import { isFileSource } from '@perennial/domain/delivery/migration/plan/source-kind';
import type { ColumnInfo, TableInfo } from '@perennial/domain/delivery/migration/schema-info/rules';
import type { OpenTable } from './open-table.ts';
import type { OpenRun } from './run-context.ts';

/** The source tables whose changes concern its rows. */
export const sourcesOf = ({ from, merge = [] }: TablePlan): string[] => [
  from,
  ...merge.map((one) => one.table),
];

/** The target keeps the source's key where each of its columns is a column of that key, unchanged, in its order. */
const keepsKey = ({ table, spec, writes }: OpenTable): boolean =>
  writes[0].upsertKey.length === spec.key.length &&
  writes[0].upsertKey.every((column, i) => {
    const plan = table.columns.find((one) => one.to === column);
    return (
      plan !== undefined &&
      'from' in plan.value &&
      plan.value.from === spec.key[i] &&
      (plan.rules ?? []).length === 0
    );
  });

/** Other values are printed differently on the two sides: trailing zeros, padding, time zones, bytes. */
const printsAlike = (from: ColumnInfo | undefined, to: ColumnInfo | undefined): boolean =>
  from !== undefined &&
  from.kind === to?.kind &&
  ['integer', 'text', 'uuid', 'date'].includes(from.kind) &&
  [from, to].every(({ type }) => !/zerofill|^(bpchar|character(?! varying))/.test(type));

const targetKeyOf = (open: OpenTable, target: TableInfo | undefined): DeltaTable['keyOf'] => {
  const { mapper, spec, writes, sourceTable } = open;
  const keyMapper = open.keyMapper();
  const columnOf = (table: TableInfo | undefined, name: string | undefined) =>
    table?.columns.find((one) => one.name === name);
  const isAlike = spec.key.every((name, i) =>
    printsAlike(columnOf(sourceTable, name), columnOf(target, writes[0].upsertKey[i])),
  );
  if (keepsKey(open) && (isAlike || keyMapper === undefined)) return sameKey;
  return keyMapper ? keyFromKey(keyMapper, spec) : keyByMapping(mapper, spec, writes[0].upsertKey.length);
};

export const deltaTable = (open: OpenTable, targets: readonly TableInfo[]): DeltaTable => ({
  name: open.table.name,
  from: isRegrouped(open.table, open.sourceTable) ? [] : sourcesOf(open.table),
  spec: open.spec,
  mapper: open.mapper,
  writes: open.writes,
  keyOf: targetKeyOf(
    open,
    targets.find(({ name }) => name === open.table.to),
  ),
  parentColumns: parentColumns(open.table, open.writes[0].upsertKey),
  collisions: open.collisions,
  regrouped: isRegrouped(open.table, open.sourceTable),
});

/** Whether each row of the target is known to come from one row of the source. */
export const canRepair = (plan: Plan, open: OpenTable): boolean => {
  const { table, spec, writes, collisions } = open;
  const [main, ...parts] = writes;
  const parents = parentColumns(table, main.upsertKey);
  return (
    !isFileSource(plan.source) &&
    spec.key.length > 0 &&
    main.upsertKey.length > 0 &&
    collisions !== 'merge' &&
    (keepsKey(open) || open.keyMapper() !== undefined) &&
    parts.every((part) => parents[part.table]?.length === main.upsertKey.length) &&
    (main.shared !== undefined || !isShared(plan, table.to))
  );
};

/** A source that cannot be frozen, such as a file, has to stay as it was copied. */
export const canRegroup = (
  { plan, source }: OpenRun,
  { table, sourceTable, writes: [main] }: OpenTable,
): boolean =>
  source.freezing !== undefined &&
  isRegrouped(table, sourceTable) &&
  (main.shared !== undefined || !isShared(plan, table.to));
