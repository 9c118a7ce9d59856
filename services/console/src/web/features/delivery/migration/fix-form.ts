/** The form to fix a quarantined row. It submits only the changed columns. */

import type { Field, Form } from '../../../parts/form/fields.ts';
import type { QuarantinedRow } from './queries.ts';

type Cell = QuarantinedRow['decoded'][string];

/** Undecodable bytes are shown in hex. */
export const textIn = (cell: Cell | undefined): string | null =>
  cell === undefined || cell === null ? null : typeof cell === 'string' ? cell : `0x${cell.hex}`;

/** The prefix avoids a clash with the `reason` field. */
const fieldOf = (column: string): string => `column ${column}`;

export const fixForm = (
  { decoded, reasons }: Pick<QuarantinedRow, 'decoded' | 'reasons'>,
  reason: string,
): Form => {
  const broken = [...new Set(reasons.flatMap(({ column }) => (column === undefined ? [] : [column])))].filter(
    (column) => column in decoded,
  );
  // A row-level rule names no column, so all columns are editable.
  const columns = broken.length > 0 ? broken : Object.keys(decoded);
  return {
    fields: [
      ...columns.map(
        (column): Field => ({
          kind: 'line',
          name: fieldOf(column),
          label: column,
          optional: true,
          initially: textIn(decoded[column]) ?? '',
        }),
      ),
      { kind: 'text', name: 'reason', label: reason },
    ],
    bodyOf: (values) => ({
      values: Object.fromEntries(
        columns.flatMap((column) => {
          const value = values[fieldOf(column)] ?? '';
          const before = textIn(decoded[column]) ?? '';
          return value === before ? [] : [[column, value === '' ? null : value]];
        }),
      ),
      reason: (values.reason ?? '').trim(),
    }),
  };
};
