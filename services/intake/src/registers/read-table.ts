/** A sheet (CSV or Excel) as rows of plain objects: one heading per column, nested fields by dots. */
import { DomainError, type FieldFault } from '@perennial/domain/errors';
import { saveAsUtf8 } from '@perennial/domain/input/file-text';
import { readSheetText, sheetText } from '@perennial/domain/input/sheet-text';
import type { RegisterName } from '@perennial/domain/register/schema';
import { invalid } from '@perennial/service-kit/problem';
import { readSheet } from 'read-excel-file/node';
import { fieldOf } from './headings.ts';
import { unpackMarkup } from './zip/unpack.ts';
import { writeZip } from './zip/write-zip.ts';

export type Table = { rows: unknown[]; at: (i: number) => string };
type Cell = unknown;
type Row = { line: number; cells: Cell[] };

/** Columns that hold several values, with ; or , or a Chinese comma between. */
const lists: Partial<Record<RegisterName, string[]>> = {
  sites: ['modules'],
  groups: ['members'],
  people: ['roles', 'groups'],
  rotas: ['people'],
};
const flags: Partial<Record<RegisterName, string[]>> = { modules: ['core'], webhooks: ['active'] };

const isExcel = (bytes: Uint8Array): boolean => bytes[0] === 0x50 && bytes[1] === 0x4b;

const workbook = async (bytes: Uint8Array): Promise<Row[]> => {
  try {
    const rows = await readSheet(writeZip(await unpackMarkup(Buffer.from(bytes))));
    return rows.map((cells, i) => ({ line: i + 1, cells }));
  } catch (e) {
    const why = e instanceof Error ? e.message : 'it has no sheet';
    throw invalid([{ path: '/file', code: 'xlsx', message: `this workbook cannot be read: ${why}` }]);
  }
};

const gridOf = async (bytes: Uint8Array, type: string): Promise<Row[]> => {
  if (isExcel(bytes)) return workbook(bytes);
  if (/spreadsheet|excel/.test(type))
    throw new DomainError(
      'request.unsupportedMedia',
      'this is no .xlsx file; save the sheet as .xlsx or .csv',
    );
  const text = sheetText(bytes);
  if (text === undefined)
    throw invalid([{ path: '/file', code: 'encoding', message: `the file ${saveAsUtf8}` }]);
  const read = readSheetText(text);
  if ('rows' in read) return read.rows;
  const { line, message } = read.fault;
  throw invalid([{ path: `/line ${line}`, code: 'csv', message }]);
};

const truth = (text: string): boolean | string =>
  /^(true|yes|1|是|y)$/i.test(text) ? true : /^(false|no|0|否|n)$/i.test(text) ? false : text;

const cellValue = (register: RegisterName, field: string, cell: Cell): unknown => {
  if (cell instanceof Date) return cell.toISOString();
  const text = String(cell ?? '').trim();
  if (text === '') return undefined;
  if (lists[register]?.includes(field))
    return text
      .split(/[;,，；、]/)
      .map((v) => v.trim())
      .filter((v) => v !== '');
  if (flags[register]?.includes(field)) return truth(text);
  if (/^[[{]/.test(text)) {
    try {
      return JSON.parse(text);
    } catch {
      return text;
    }
  }
  return text;
};

const put = (row: Record<string, unknown>, field: string, value: unknown): void => {
  const [outer = '', inner] = field.split('.');
  if (inner === undefined) row[outer] = value;
  else row[outer] = { ...(typeof row[outer] === 'object' ? row[outer] : {}), [inner]: value };
};

/** The field of each column. A heading may be missing only where its column is empty. */
const fieldsOf = (register: RegisterName, head: Row, body: Row[]): string[] => {
  const width = Math.max(...[head, ...body].map(({ cells }) => cells.length));
  const fields = Array.from({ length: width }, (_, i) =>
    fieldOf(register, String(head.cells[i] ?? '').trim()),
  );
  const errors = fields.flatMap((field, i): FieldFault[] => {
    if (field === '') {
      const held = body.find(({ cells }) => String(cells[i] ?? '').trim() !== '');
      if (held === undefined) return [];
      const message = `column ${i + 1} has no heading, but line ${held.line} holds something in it`;
      return [{ path: `/line ${held.line}`, code: 'noHeading', message }];
    }
    const first = fields.indexOf(field);
    const message = `columns ${first + 1} and ${i + 1} are both ${field}`;
    return first === i ? [] : [{ path: `/line ${head.line}/${field}`, code: 'duplicate', message }];
  });
  if (errors.length > 0) throw invalid(errors);
  return fields;
};

/** @throws DomainError naming the file, the heading or the line. */
export const readTable = async (register: RegisterName, bytes: Uint8Array, type: string): Promise<Table> => {
  if (bytes.length === 0)
    throw invalid([{ path: '/file', code: 'empty', message: 'send the file as the body' }]);
  const [head, ...body] = await gridOf(bytes, type);
  if (!head)
    throw invalid([{ path: '/file', code: 'empty', message: 'the first line has to hold the headings' }]);
  if (body.length === 0)
    throw invalid([{ path: '/file', code: 'empty', message: 'there is no line below the headings' }]);
  const fields = fieldsOf(register, head, body);
  const rows = body.map(({ cells }) => {
    const row: Record<string, unknown> = {};
    fields.forEach((field, i) => {
      const value = field === '' ? undefined : cellValue(register, field, cells[i]);
      if (value !== undefined) put(row, field, value);
    });
    // A sheet has room for one contact; the register keeps several.
    if (register !== 'people' && 'contacts' in row && !Array.isArray(row.contacts))
      row.contacts = [row.contacts];
    return row;
  });
  return { rows, at: (i) => `/line ${body[i]?.line}` };
};
