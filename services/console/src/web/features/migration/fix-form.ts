/** The columns that broke a rule, each with what the source sent; what is changed is sent, and nothing else. Pure. */

import type { Field, Form } from '../../parts/form/fields.ts';
import type { QuarantinedRow } from './queries.ts';

type Cell = QuarantinedRow['decoded'][string];

/** Bytes that could not be read stand as their hex. */
export const textIn = (cell: Cell | undefined): string | null =>
  cell === undefined || cell === null ? null : typeof cell === 'string' ? cell : `0x${cell.hex}`;

/** A column's field must not be taken for the reason's. */
const fieldOf = (column: string): string => `column ${column}`;

export const fixForm = (
  { decoded, reasons }: Pick<QuarantinedRow, 'decoded' | 'reasons'>,
  reason: string,
): Form => {
  const broken = [...new Set(reasons.flatMap(({ column }) => (column === undefined ? [] : [column])))].filter(
    (column) => column in decoded,
  );
  // A rule about the whole row names no column: any of them may be what is wrong.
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
