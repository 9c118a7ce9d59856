/** Reads an import in YAML or JSON, which suits nested fields such as a site's upgrade target. */

import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { DomainError, type FieldFault } from '@perennial/domain/errors';
import { itemsOf, memberOf } from '@perennial/domain/input/salvage';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import type { FileBody } from '@perennial/feature-kit/http/read-file';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import type { DateOrder } from '@perennial/tabular/dates';
import { tooManyRows } from '@perennial/tabular/read-table';
import { cellValue, isEmptyCell } from './cell-value.ts';
import { columnsOf } from './columns.ts';
import { type ImportFile, type ImportRow, maxImportRows } from './import-file.ts';
import { type Patch, patchOf } from './merge.ts';

const message = msg('register.rowList');

export const listFaults = (value: unknown): FieldFault[] =>
  itemsOf(value).length === 0
    ? [{ path: '', code: 'list', ...message, line: 1 }]
    : itemsOf(value).flatMap((row, i) =>
        typeof row === 'object' ? [] : [{ path: `/${i}`, code: 'list', ...message }],
      );

const textOf = (value: unknown): string | undefined => (typeof value === 'string' ? value : undefined);

/** @throws DomainError unless the file is a list of 1 to 50,000 rows. */
export const rowsOf = (
  register: RegisterName,
  { value }: FileBody,
  dateOrder: DateOrder | undefined,
): ImportFile => {
  if (itemsOf(value).length > maxImportRows) throw tooManyRows(maxImportRows);
  const faults = listFaults(value);
  if (faults.length > 0) throw invalid(faults.slice(0, 20));
  const rows = itemsOf(value).map(
    (row): ImportRow => ({
      id: textOf(memberOf(row, 'id')),
      site: textOf(memberOf(row, 'site')),
      // Dates, times and choices may be spelled as in a sheet.
      patch: (stored, timeZone, report) =>
        patchOf(row).flatMap(([name, given]): Patch => {
          const column = columnsOf(register).get(name);
          if (typeof given !== 'string' || column === undefined) return [[name, given]];
          if (isEmptyCell(given, column)) return [];
          if (['text', 'code', 'id'].includes(column.type)) return [[name, given]];
          const result = cellValue(given, column, { dateOrder, timeZone, stored: memberOf(stored, name) });
          if ('fault' in result) report(name, result.fault);
          return [[name, 'value' in result ? result.value : given]];
        }),
    }),
  );
  return { rows, at: (i) => `/${i}`, ignored: [] };
};

/** Adds the file's line numbers to the faults that `write` throws. */
export const inFile = async <T>({ lineOf }: FileBody, write: () => Promise<T>): Promise<T> => {
  try {
    return await write();
  } catch (error) {
    if (!(error instanceof DomainError) || error.details.errors === undefined) throw error;
    throw invalid(withLines(error.details.errors, lineOf));
  }
};
