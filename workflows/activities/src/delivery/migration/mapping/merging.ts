import type { ReadSpec, SourcePort } from '@perennial/connectors/database/ports';
import type { TableMapper } from '@perennial/domain/delivery/migration/row/mapper';
import type { MergeGroups } from '@perennial/domain/delivery/migration/row/merge-groups';

type Reading = { spec: ReadSpec; mapper: TableMapper };

const { signal } = new AbortController();

/** A group's rows may be in any chunks, so the whole table is read once before the first row is mapped. */
export const merging = (source: SourcePort, { spec, mapper }: Reading, groups: MergeGroups): Reading => {
  const readGroups = async (): Promise<void> => {
    for await (const batch of source.read(spec, {}, signal))
      batch.each((row, index) => {
        if (!batch.fault?.(index)) groups.add(mapper.map(row));
      });
  };
  let read: Promise<void> | undefined;
  const prepare: ReadSpec['prepare'] = async (rows) => {
    read ??= readGroups();
    await read;
    await mapper.prepare?.(rows);
  };
  return {
    spec: { ...spec, prepare },
    mapper: { ...mapper, parts: undefined, prepare, map: (row) => groups.resolve(mapper.map(row)) },
  };
};
