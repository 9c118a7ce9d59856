/** Reads a CSV or Excel file as changes to the rows of a register. */

import type { RegisterName } from '@perennial/domain/customers/register/schema';
import { DomainError, type FieldFault } from '@perennial/domain/errors';
import { halfWidth } from '@perennial/domain/input/half-width';
import { memberOf } from '@perennial/domain/input/salvage';
import { msg } from '@perennial/messages/message';
import { type DateOrder, dateOrderOf } from '@perennial/tabular/dates';
import { placed } from '@perennial/tabular/error';
import type { BodyOptions } from '@perennial/tabular/read-body';
import { readTable, type Table } from '@perennial/tabular/read-table';
import { isZip } from '@perennial/tabular/workbook/open';
import { cellValue, idOf, isEmptyCell } from './cell-value.ts';
import { type Column, columnsOf } from './columns.ts';
import { headingsOf } from './headings.ts';
import { type ImportFile, type ImportRow, maxImportRows } from './import-file.ts';
import type { Patch } from './merge.ts';

export type SheetOptions = {
  encoding?: string | undefined;
  sheet?: string | undefined;
  struck?: BodyOptions<string>['struck'];
  dateOrder?: DateOrder | undefined;
};

const dateTypes: readonly Column['type'][] = ['date', 'time', 'instant', 'dateOrInstant'];

/** 地址 may be a URL, an email address or a street address, for which no register has a field. */
const settleAddress = (register: RegisterName, { header, rows, notes }: Table<string>): void => {
  if (!header.columns.includes('address')) return;
  const [field, form] = register === 'people' ? ['contacts.email', /@/] : ['url', /^([a-z]+:\/\/|www\.)/i];
  const isField =
    columnsOf(register).has(field) &&
    !header.columns.includes(field) &&
    (register === 'webhooks' || rows.some(({ values }) => form.test(halfWidth(values.address ?? ''))));
  if (isField) for (const { values } of rows) values[field] = values.address;
  else
    notes.push({
      code: 'column',
      ...msg('register.addressIgnored'),
    });
};

/** @throws DomainError naming the file, the heading or the line. */
export const readSheet = async (
  register: RegisterName,
  bytes: Uint8Array,
  contentType: string,
  options: SheetOptions,
): Promise<ImportFile> => {
  // Windows browsers send CSV files as application/vnd.ms-excel, so the type alone proves nothing.
  if (!isZip(bytes) && (/spreadsheet/.test(contentType) || (/excel/.test(contentType) && bytes[0] === 0xd0)))
    throw new DomainError('request.unsupportedMedia', msg('register.notXlsx'));
  const columns = columnsOf(register);
  const names = [...columns.keys()];
  const dateColumns = names.filter((name) => dateTypes.includes(columns.get(name)?.type ?? 'text'));
  const headings: Record<string, string[]> = {
    ...Object.fromEntries(names.map((name) => [name, headingsOf(register, name)])),
    address: ['地址'],
  };
  const table = await readTable(bytes, {
    ...options,
    headings,
    dateColumns,
    required: ['id'],
    // `cellValue` refuses these, with an error for each field.
    mayLoseDigits: Object.keys(headings),
    maxRows: maxImportRows,
  });
  settleAddress(register, table);
  const dateOrder =
    options.dateOrder ??
    dateOrderOf(table.rows.flatMap(({ values }) => dateColumns.map((name) => values[name] ?? '')));
  const rows = table.rows.map(
    ({ values }): ImportRow => ({
      id: idOf(values.id ?? ''),
      site: values.site,
      patch: (stored, timeZone, report) =>
        Object.entries(values).flatMap(([name, text]): Patch => {
          const column = columns.get(name);
          if (column === undefined || text === undefined || isEmptyCell(text, column)) return [];
          const old = name.split('.').reduce(memberOf, stored);
          const result = cellValue(text, column, { dateOrder, timeZone, stored: old });
          if ('fault' in result) report(name, result.fault);
          // A freeze has a name in each language; one text serves as both.
          if ('value' in result && typeof result.value === 'string' && columns.has(`${name}.zh`))
            return [[name, { zh: text, en: text }]];
          return [[name, 'value' in result ? result.value : old]];
        }),
    }),
  );
  const locate = (fault: FieldFault): FieldFault => {
    // `/line 2/contacts/0/email` is the column `contacts.email`, and `/line 2/roles/1` is `roles`.
    const parts = fault.path
      .split('/')
      .slice(2)
      .filter((part) => !/^\d+$/.test(part));
    const column = table.header.columns.find((name) => name === parts.join('.')) ?? parts[0];
    const { sheet, heading = parts.join('.') } = table.placeOf(column ?? '');
    return placed({ sheet, heading }, fault);
  };
  return { rows, at: (i) => `/line ${table.rows[i]?.line}`, ignored: table.notes, locate };
};
