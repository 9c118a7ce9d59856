import { setImmediate } from 'node:timers/promises';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { msg } from '@perennial/messages/message';
import { joinHeader, titleOf } from '@perennial/tabular/report-header';
import type { RowFault } from '../ports.ts';
import type { Description } from './description.ts';
import { columnNames, type FileTable, placeOf } from './file-table.ts';
import { sheetFormatting } from './sheet-formatting.ts';
import { cellsOf, type StoredRow, type StoredSheet } from './stored-sheets.ts';

const faultOf = (
  cells: readonly (string | null)[],
  error: string | undefined,
  width: number,
): RowFault | undefined => {
  if (error !== undefined) return { rule: 'file.cell', ...msg('row.errorCell', { detail: error }) };
  const used = cells.findLastIndex((cell) => cell !== null) + 1;
  return used <= width ? undefined : { rule: 'file.fields', ...msg('row.cellCount', { used, width }) };
};

const batchRows = 1_000;

/** A sheet as a table, held in memory. A row's key is its number, and its raw bytes are its cells as JSON. */
export const sheetTable = (
  sheet: StoredSheet,
  { columns, header, skip = 0, headerRows, ...settings }: Description,
  bytes: number,
): FileTable => {
  const rows = sheet.rows.filter(({ number }) => number > skip);
  const top = rows.slice(0, 10).map(cellsOf);
  const headed = header ?? columns === undefined;
  const names =
    columns ??
    (headerRows
      ? columnNames(joinHeader(top.slice(0, headerRows)), [])
      : columnNames(top[0] ?? [], top.slice(1)));
  const body = headed ? rows.slice(headerRows ?? 1) : rows;
  const title = titleOf(
    sheet.rows.slice(0, skip + 3).map((row) => ({ number: row.number, cells: cellsOf(row) })),
    { skip, headerRows },
  );
  const formatting = sheetFormatting(body, sheet.merged ?? [], names, settings, title);
  const all = formatting.rows;
  const between = (after: string | undefined, upTo: string | undefined): StoredRow[] => {
    const from = after === undefined ? 0 : Number(after);
    const to = upTo === undefined ? Number.POSITIVE_INFINITY : Number(upTo);
    return all.filter(({ number }) => number > from && number <= to);
  };
  return {
    columns: names,
    encoding: 'utf-8',
    bytes,
    formatting: formatting.found,
    upperBound: async () => all.at(-1)?.number.toString(),
    cut: async (after, upTo, count) => {
      const part = between(after, upTo);
      return part.length <= count ? undefined : part[count - 1]?.number.toString();
    },
    read: async function* (places, range, signal) {
      placeOf(range.after);
      placeOf(range.upTo);
      const part = between(range.after?.[0], range.upTo?.[0]);
      for (let at = 0; at < part.length; at += batchRows) {
        // Nothing here waits for I/O, so other work would not get a turn.
        await setImmediate();
        signal.throwIfAborted();
        const batch = part.slice(at, at + batchRows);
        const cells = batch.map(formatting.read);
        const rowAt = (index: number): Field[] =>
          places.map((place) =>
            place === -1 ? String(batch[index]?.number) : (cells[index]?.[place] ?? null),
          );
        yield {
          length: batch.length,
          each: (take) => batch.forEach((_, i) => void take(rowAt(i), i)),
          row: rowAt,
          raw: (index) => Buffer.from(batch[index]?.json ?? '[]'),
          fault: (index) => faultOf(cells[index] ?? [], batch[index]?.error, names.length),
          sheetRow: (index) => batch[index]?.number,
        };
      }
    },
    count: async () => BigInt(all.length),
  };
};
