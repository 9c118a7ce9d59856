import { type Entry, entryText } from '@perennial/compose/reconciliation/tables';
import { heading } from '@perennial/feature-kit/report/cells';
import type { SheetOf } from './sla-sheets.ts';

const maxCellLength = 32_767;
const maxWidth = 70;
/** Excel would round a longer number, so that stays text. */
const maxDigits = 15;

const cellOf = (entry: Entry): SheetOf['data'][number][number] => {
  const number = typeof entry === 'string' ? null : entry.number;
  if (number === null || number.replace(/\D/g, '').replace(/^0+|0+$/g, '').length > maxDigits)
    return { value: entryText(entry).slice(0, maxCellLength), type: String, wrap: true };
  const decimals = /\.\d+/.exec(number)?.[0].replace(/\d/g, '0') ?? '';
  return { value: Number(number), type: Number, format: `#,##0${decimals}` };
};

export const sheetOf = ({
  name,
  headings,
  rows,
}: {
  name: string;
  headings: string[];
  rows: Entry[][];
}): SheetOf => ({
  sheet: name,
  data: [headings.map(heading), ...rows.map((row) => row.map(cellOf))],
  // Counting bytes leaves room for Chinese characters.
  columns: headings.map((_, i) => ({
    width: Math.min(
      maxWidth,
      2 +
        [headings, ...rows].reduce(
          (widest, row) => Math.max(widest, Buffer.byteLength(entryText(row[i] ?? ''))),
          0,
        ),
    ),
  })),
  stickyRowsCount: 1,
});
