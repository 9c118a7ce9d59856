/** Which column each field comes from. */
import { type ColumnMap, fields } from '@perennial/domain/desk/ticket-import/column-map';
import { type System, systems } from '@perennial/domain/desk/ticket-import/systems';
import { type Field, headings, listOf, repeatable } from '@perennial/domain/desk/ticket-import/vocabulary';
import { msg } from '@perennial/messages/message';
import {
  type ColumnRules,
  checkChosen,
  checkSingle,
  type Header,
  listHeadings,
  mapColumns,
  positionFinder,
  wordFinder,
} from '@perennial/tabular/columns';
import { TableError } from '@perennial/tabular/error';

/** Looks a cell up in the map's `values` of a field. Case, width and spaces do not matter. */
export const valueMapper = (
  { values }: ColumnMap,
  system?: System,
): ((field: Field, cell: string) => string) => {
  const tables = new Map(
    fields
      .filter((field) => values[field] ?? system?.values?.[field])
      .map((field) => [field, wordFinder(Object.entries({ ...system?.values?.[field], ...values[field] }))]),
  );
  return (field, cell) => tables.get(field)?.(cell) ?? cell;
};

export const systemOf = (header: readonly string[]): System | undefined => {
  const positionsOf = positionFinder(header);
  return systems.find(({ signs }) =>
    signs.some((sign) => listOf(sign).every((heading) => positionsOf(heading).length > 0)),
  );
};

/** The positions of each field's columns. */
export type Columns = Record<Field, number[]>;

const rulesFor = (header: readonly string[], map: ColumnMap): ColumnRules<Field> => {
  const system = systemOf(header);
  const accepted = (field: Field): string[] =>
    system?.lacks?.includes(field)
      ? []
      : [...listOf(system?.headings?.[field] ?? ''), ...listOf(headings[field]), field];
  return {
    headings: Object.fromEntries(fields.map((field) => [field, accepted(field)])) as Record<Field, string[]>,
    chosen: map.columns,
    repeatable,
    // A ticket that is resolved but not yet closed has only the second of two such columns.
    withFallbacks: ['closedAt'],
  };
};

export const columnsIn = (header: readonly string[], map: ColumnMap): Columns =>
  mapColumns(header, rulesFor(header, map));

const required: readonly Field[] = ['id', 'title', 'openedAt'];

/** Jira repeats the columns of a ticket's components and organisations. */
const mayRepeat: readonly Field[] = [...repeatable, 'module', 'customer'];

/** @throws TableError if a required column, or one that the map names, is missing, or if two columns have one heading. */
export const checkColumns = (header: Header, columns: Columns, map: ColumnMap): void => {
  checkChosen(header, rulesFor(header.headings, map));
  const missing = required.filter(
    (field) => columns[field].length === 0 && (field === 'id' || map.defaults[field] === undefined),
  );
  if (missing.length > 0) {
    const message = msg('ticketImport.missingColumn', { fields: missing, found: listHeadings(header) });
    throw new TableError('header', message, header.line);
  }
  for (const field of fields) {
    const [first, second] = columns[field].map((i) => header.headings[i]);
    const isFallback = field === 'closedAt' && first !== second;
    if (!mayRepeat.includes(field) && !map.columns[field] && !isFallback)
      checkSingle(header, field, columns[field]);
  }
};
