/** Reads what people have typed beside a cell's value: its own unit, and spaces around a code. */

import type { SheetSettings } from '@perennial/domain/delivery/migration/plan/rules';
import type { Field } from '@perennial/domain/delivery/migration/row/rules';
import { inColumnUnit } from '@perennial/tabular/read-cell';
import { isCodeColumn, unitOfColumn } from './column-meaning.ts';
import type { FileTable } from './file-table.ts';

type Reader = (text: string) => string;

/** Returns the table itself if no column needs it, so that its rows can still be copied as bytes. */
export const withTypedCells = (table: FileTable, { spaces }: SheetSettings, title: string): FileTable => {
  const readers = table.columns.map((name): Reader | undefined => {
    const { power } = unitOfColumn(name, title);
    if (power) return (text) => inColumnUnit(text, power);
    return spaces === 'trim' && isCodeColumn(name) ? (text) => text.trim() : undefined;
  });
  if (!readers.some(Boolean)) return table;
  return {
    ...table,
    read: async function* (places, range, signal) {
      const own = places.map((place) => readers[place]);
      const read = (row: readonly Field[]): Field[] =>
        row.map((field, i) => (typeof field === 'string' ? (own[i]?.(field) ?? field) : field));
      for await (const batch of table.read(places, range, signal))
        yield {
          length: batch.length,
          each: (take) => batch.each((row, index) => take(read(row), index)),
          row: (index) => read(batch.row(index)),
          raw: (index) => batch.raw(index),
          fault: (index) => batch.fault?.(index),
          sheetRow: (index) => batch.sheetRow?.(index),
        };
    },
  };
};
