/** Which column each field comes from. */
import { type ColumnMap, fields } from '@perennial/domain/ticket-import/column-map';
import { type System, systems } from '@perennial/domain/ticket-import/systems';
import { type Field, headings, listOf, repeatable } from '@perennial/domain/ticket-import/vocabulary';
import { msg } from '@perennial/messages/message';
import { TableError } from '@perennial/tabular/error';
import { someOf } from '@perennial/tabular/grid';
import { headingKey } from '@perennial/tabular/read-table';
import type { TableFile } from '@perennial/tabular/stream/table-file';

/** Looks a cell up in the map's `values` of a field. Case, width and spaces do not matter. */
export const valueMapper = (
  { values }: ColumnMap,
  system?: System,
): ((field: Field, cell: string) => string) => {
  const tables = new Map(
    fields
      .filter((field) => values[field] ?? system?.values?.[field])
      .map((field) => [
        field,
        new Map(
          Object.entries({ ...system?.values?.[field], ...values[field] }).map(([from, to]) => [
            headingKey(from),
            to,
          ]),
        ),
      ]),
  );
  return (field, cell) => tables.get(field)?.get(headingKey(cell)) ?? cell;
};

export const systemOf = (header: readonly string[]): System | undefined => {
  const keys = new Set(header.map(headingKey));
  return systems.find(({ signs }) =>
    signs.some((sign) => listOf(sign).every((heading) => keys.has(headingKey(heading)))),
  );
};

/** The positions of each field's columns. */
export type Columns = Record<Field, number[]>;

/** Spreadsheet programs number repeated headings (`Comment.1`, `Comment 2`), and templates add hints (`标题（必填）`). */
const matches = (key: string, wanted: string, field: Field): boolean =>
  key === wanted ||
  key.replace(/\([^(]*\)$/, '') === wanted ||
  (repeatable.includes(field) && key.replace(/\d+$/, '') === wanted);

/** A heading that the map names is not used for any other field by default. */
export const columnsIn = (header: readonly string[], { columns: mapped }: ColumnMap): Columns => {
  const keys = header.map(headingKey);
  const taken = new Set(Object.values(mapped).flatMap((names) => names?.map(headingKey) ?? []));
  const system = systemOf(header);
  const find = (field: Field): number[] => {
    if (!mapped[field] && system?.lacks?.includes(field)) return [];
    const wanted = (
      mapped[field] ?? [...listOf(system?.headings?.[field] ?? ''), ...listOf(headings[field]), field]
    ).map(headingKey);
    const found = wanted.map((name) =>
      keys.flatMap((key, i) => (matches(key, name, field) && (mapped[field] || !taken.has(key)) ? [i] : [])),
    );
    // A ticket that is resolved but not yet closed has only the second of two such columns.
    if (field === 'closedAt' && !mapped[field]) return [...new Set(found.flat())];
    return repeatable.includes(field) || mapped[field]
      ? [...new Set(found.flat())].sort((a, b) => a - b)
      : (found.find((some) => some.length > 0) ?? []);
  };
  return Object.fromEntries(fields.map((field) => [field, find(field)])) as Columns;
};

const required: readonly Field[] = ['id', 'title', 'openedAt'];

/** @throws TableError if a required column, or one that the map names, is missing, or if two columns have one heading. */
export const checkColumns = (
  { line, headings: header }: TableFile['header'],
  columns: Columns,
  map: ColumnMap,
): void => {
  const found = someOf([...new Set(header)].map((heading) => `"${heading.slice(0, 40)}"`));
  const absent = fields.flatMap((field) =>
    (map.columns[field] ?? []).filter(
      (name) => !header.some((heading) => matches(headingKey(heading), headingKey(name), field)),
    ),
  );
  if (absent.length > 0)
    throw new TableError('header', msg('table.missingColumn', { wanted: absent.join(', '), found }), line);
  const missing = required.filter(
    (field) => columns[field].length === 0 && (field === 'id' || map.defaults[field] === undefined),
  );
  if (missing.length > 0)
    throw new TableError('header', msg('ticketImport.missingColumn', { fields: missing, found }), line);
  // Jira repeats the columns of a ticket's components and organisations.
  for (const column of fields.filter(
    (field) => ![...repeatable, 'module', 'customer'].includes(field) && !map.columns[field],
  )) {
    const [first = 0, second] = columns[column];
    if (second === undefined) continue;
    if (column === 'closedAt' && header[first] !== header[second]) continue;
    const names = { firstHeading: header[first] ?? '', secondHeading: header[second] ?? '' };
    throw new TableError(
      'duplicate',
      msg('table.duplicateColumn', { first: first + 1, second: second + 1, column, ...names }),
      line,
    );
  }
};
