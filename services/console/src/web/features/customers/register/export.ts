/** Writes rows as a CSV file that Excel opens and the import reads back. */
import { type Json, valueAt } from '../../../parts/form/bind.ts';

/** Objects whose members have their own columns in an import. Other nested values are written as JSON. */
const flattened = ['contacts', 'name'];

const columnsOf = (row: Json): string[] =>
  Object.entries(row).flatMap(([key, value]) =>
    flattened.includes(key) && typeof value === 'object' && !Array.isArray(value)
      ? Object.keys(value ?? {}).map((member) => `${key}.${member}`)
      : key,
  );

const textOf = (value: unknown): string => {
  if (Array.isArray(value) && value.every((item) => typeof item === 'string' && /^[\w.-]+$/.test(item)))
    return value.join(';');
  return typeof value === 'object' ? JSON.stringify(value) : String(value ?? '');
};

/** The apostrophe keeps a spreadsheet from running the text as a formula. */
const cellOf = (text: string): string =>
  `"${text.replace(/^(?=\s*[=+\-@＝＋－＠])/, "'").replaceAll('"', '""')}"`;

export const csvOf = (rows: readonly Json[]): string => {
  const columns = [...new Set(['id', ...rows.flatMap(columnsOf)])];
  const lines = [columns, ...rows.map((row) => columns.map((column) => textOf(valueAt(row, column))))];
  return `\uFEFF${lines.map((line) => `${line.map(cellOf).join(',')}\r\n`).join('')}`;
};
