import { open } from 'node:fs/promises';
import { readRecords } from '@perennial/tabular/stream/read-records';
import { RecordScanner } from '@perennial/tabular/stream/record-scanner';
import { type FileTable, placeOf } from './file-table.ts';
import { fieldReader, recordBatch } from './record-batch.ts';
import { headOf, type TextFile } from './text-head.ts';

/** Rows are numbered by counting those before them, which is too slow for a larger file. */
const maxNumberedBytes = 20_000_000;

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
  const linesAbove = skip + (header ? headerRows : 0);
  const countUpTo = async (to: number): Promise<number> => {
    await using handle = await open(file.path);
    let rows = 0;
    for await (const { starts } of readRecords(handle, new RecordScanner(dialect), { from, to, blank }))
      rows += starts.length;
    return rows;
  };
  return {
    columns,
    encoding: dialect.encoding,
    bytes: await size(),
    linesAbove,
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
      const { size: bytes } = await handle.stat();
      const part = { from: placeOf(range.after) ?? from, to: placeOf(range.upTo) ?? bytes, blank };
      const read = fieldReader(dialect);
      const isNumbered = bytes <= maxNumberedBytes;
      let next = linesAbove + 1 + (isNumbered ? await countUpTo(part.from) : 0);
      for await (const block of readRecords(handle, new RecordScanner(dialect), part, signal)) {
        const shape = { width: columns.length, places, scanner: new RecordScanner(dialect), read };
        const first = next;
        next += block.starts.length;
        yield { ...recordBatch(block, shape), ...(isNumbered && { sheetRow: (index) => first + index }) };
      }
    },
    count: async () => BigInt(await countUpTo(await size())),
  };
};
