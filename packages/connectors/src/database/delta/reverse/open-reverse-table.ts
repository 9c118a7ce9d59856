import { type ReverseSpec, reverseMapperOf } from '@perennial/domain/delivery/migration/back/mapper';
import { parentColumns } from '@perennial/domain/delivery/migration/plan/parent-columns';
import { type Shape, shapeIn } from '../target-rows.ts';
import type { ReverseTable } from './reverse-table.ts';

/** Prepares a table for reverse replication. `shapes` are the new system's. @throws UnusablePlan */
export const openReverseTable = (
  shapes: ReadonlyMap<string, Shape>,
  spec: ReverseSpec,
  refresh?: () => Promise<void>,
): ReverseTable => {
  const { table, source } = spec;
  const mapper = reverseMapperOf(spec);
  const [main, ...splits] = mapper.forward.writes;
  const parents = parentColumns(table, main.upsertKey);
  const { old } = mapper.key;
  const part = ({ table: name, columns }: { table: string; columns: readonly string[] }) => ({
    table: name,
    columns,
    shape: shapeIn(shapes, name),
  });
  const { sourceColumns } = mapper.forward;
  const parts = splits.map((split) => ({ ...part(split), parent: parents[split.table] ?? [] }));
  return {
    name: table.name,
    main: { ...part(main), key: main.upsertKey },
    splits: parts,
    spec: {
      table: table.from,
      columns: [...sourceColumns, ...old.filter((name) => !sourceColumns.includes(name))],
      key: old,
      ...(table.where === undefined ? {} : { where: table.where }),
    },
    unique: [source.primaryKey, ...source.uniques].some(
      (key) => key.length > 0 && key.every((name) => old.includes(name)),
    ),
    uniques: source.uniques,
    mapper,
    ...(refresh === undefined ? {} : { refresh }),
  };
};
