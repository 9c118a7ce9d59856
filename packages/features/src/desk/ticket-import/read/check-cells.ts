/** Finds the cells of a row that a spreadsheet program has damaged. */

import { isBlank } from '@perennial/domain/desk/ticket-import/vocabulary';
import type { FieldFault } from '@perennial/domain/errors';
import {
  cellReference,
  cutNumberMessage,
  errorCellMessage,
  isCutNumber,
  isErrorText,
} from '@perennial/tabular/cell-text';
import { placed } from '@perennial/tabular/error';
import type { FileRow } from '@perennial/tabular/stream/table-file';
import type { Columns } from './column-map.ts';
import type { Warn } from './entry.ts';

/** A damaged ID is an error, because it would merge different tickets. Any other cell gets a warning. */
export const cellChecker = (
  header: readonly string[],
  columns: Columns,
  warn: Warn,
): ((row: FileRow) => FieldFault[]) => {
  const used = new Set(Object.values(columns).flat());
  return ({ line, cells }) => {
    const errors: FieldFault[] = [];
    for (const i of used) {
      const [text = '', heading = ''] = [cells[i], header[i]];
      const isId = columns.id.includes(i);
      if (isCutNumber(text)) {
        const message = cutNumberMessage(text);
        if (isId) errors.push({ path: '/id', code: 'rounded', ...message });
        else warn(placed({ heading: `${cellReference(i, line)} (${heading})` }, message), line);
      } else if (isErrorText(text) && !isBlank(text)) {
        const message = errorCellMessage(text, cellReference(i, line), heading);
        if (isId) errors.push({ path: '/id', code: 'cellError', ...message });
        else warn(message, line);
      }
    }
    return errors;
  };
};
