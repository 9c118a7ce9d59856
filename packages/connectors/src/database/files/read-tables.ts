import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import type { ChunkRange, ReadSpec, RowBatch, SourcePort } from '../ports.ts';
import { isSetupFault, setupFault } from '../source-error.ts';
import type { FileTable } from './file-table.ts';
import { mergedRows } from './merged-rows.ts';
import { offsetColumn } from './record-batch.ts';

/** Names the file, but not its folder. */
export const fileError = (file: string, error: unknown): Error => {
  // A setup error already names its file.
  if (isSetupFault(error)) return error;
  const code = error instanceof Error && 'code' in error ? String(error.code) : undefined;
  const why =
    error instanceof DomainError ? error.text : error instanceof Error ? error.message : String(error);
  return setupFault(
    msg('source.fileFailed', { file, detail: error instanceof DomainError ? why : (code ?? why) }),
  );
};

/** The reading half of a source whose tables are files. */
export const readTables = (
  find: (spec: ReadSpec) => Promise<FileTable>,
): Pick<SourcePort, 'upperBound' | 'cut' | 'read' | 'count'> => {
  const tableOf = async (spec: ReadSpec): Promise<FileTable> => {
    if (spec.where !== undefined)
      throw new Error(
        `${spec.table} is a file and takes no condition without staging; add staging to the plan`,
      );
    return find(spec);
  };
  const readTable = async function* (
    spec: ReadSpec,
    range: ChunkRange,
    signal: AbortSignal,
  ): AsyncGenerator<RowBatch> {
    const table = await tableOf(spec);
    const places = spec.columns.map((column) => {
      const place = table.columns.indexOf(column);
      if (place === -1 && column !== offsetColumn) throw new Error(`${spec.table} has no column "${column}"`);
      return place;
    });
    try {
      yield* table.read(places, range, signal);
    } catch (error) {
      signal.throwIfAborted();
      throw fileError(spec.table, error);
    }
  };
  const listed = (place: string | undefined): [string] | undefined =>
    place === undefined ? undefined : [place];

  return {
    upperBound: async (spec) => listed(await (await tableOf(spec)).upperBound()),
    cut: async (spec, after, upTo, rows) => {
      const [end] = upTo;
      if (end === undefined) throw new RangeError('a file is cut up to a place in it');
      return listed(await (await tableOf(spec)).cut(after?.[0], end, rows));
    },
    read: async function* (spec, range, signal) {
      const { merge = [] } = spec;
      if (merge.length === 0) yield* readTable(spec, range, signal);
      else {
        const own = [...(await tableOf(spec)).columns, offsetColumn];
        yield* mergedRows(readTable, { ...spec, merge }, own, range, signal);
      }
    },
    count: async (spec) => (await tableOf(spec)).count(),
  };
};
