import { open } from 'node:fs/promises';
import { readRecords } from '@perennial/tabular/stream/read-records';
import { RecordScanner } from '@perennial/tabular/stream/record-scanner';
import { type FileTable, placeOf } from './file-table.ts';
import { fieldReader, recordBatch } from './record-batch.ts';
import { headOf, type TextFile } from './text-head.ts';

/**
 * A text file as a table. A row's position is the byte offset after it, so any range holds whole rows and a
 * chunk can be read without scanning earlier ones.
 */
export const textTable = async (file: TextFile): Promise<FileTable> => {
  const { dialect, columns, from } = await headOf(file);
  const { skip = 0, headerRows = 1, header = !file.description.columns } = file.description;
  const blank = columns.length === 1;
  const size = async (): Promise<number> => {
    await using handle = await open(file.path);
    return (await handle.stat()).size;
  };
  return {
    columns,
    encoding: dialect.encoding,
    bytes: await size(),
    linesAbove: skip + (header ? headerRows : 0),
    upperBound: async () => {
      const end = await size();
      return end <= from ? undefined : String(end);
    },
    cut: async (after, upTo, rows) => {
      await using handle = await open(file.path);
      const range = { from: after === undefined ? from : Number(after), to: Number(upTo), blank };
      let left = rows;
      for await (const { offset, ends, inner } of readRecords(handle, new RecordScanner(dialect), range)) {
        let last = left - 1;
        while (inner.has(last)) last += 1;
        const end = ends[last];
        // A chunk that ends with the range is the last one.
        if (end !== undefined) return offset + end < range.to ? String(offset + end) : undefined;
        left -= ends.length;
      }
      return undefined;
    },
    read: async function* (places, range, signal) {
      signal.throwIfAborted();
      await using handle = await open(file.path);
      const to = placeOf(range.upTo) ?? (await handle.stat()).size;
      const part = { from: placeOf(range.after) ?? from, to, blank };
      const read = fieldReader(dialect);
      for await (const block of readRecords(handle, new RecordScanner(dialect), part, signal))
        yield recordBatch(block, {
          width: columns.length,
          places,
          scanner: new RecordScanner(dialect),
          read,
        });
    },
    count: async () => {
      await using handle = await open(file.path);
      let rows = 0;
      const range = { from, to: (await handle.stat()).size, blank };
      for await (const { starts } of readRecords(handle, new RecordScanner(dialect), range))
        rows += starts.length;
      return BigInt(rows);
    },
  };
};
