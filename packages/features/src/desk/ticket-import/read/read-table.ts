/** Reads tickets from a CSV or Excel file, one per row. */

import { type ColumnMap, fields } from '@perennial/domain/desk/ticket-import/column-map';
import type { FieldFault } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { type DateOrder, dateOrderOf } from '@perennial/tabular/dates';
import { inSheet, placed } from '@perennial/tabular/error';
import { openTableFile, type TableFile, type TableSource } from '@perennial/tabular/stream/table-file';
import { isTotalIn } from '@perennial/tabular/summary-rows';
import { cellChecker } from './check-cells.ts';
import { type Columns, checkColumns, columnsIn, systemOf } from './column-map.ts';
import type { Entry, Warn } from './entry.ts';
import { accountColumns, readAccounts } from './jira-accounts.ts';
import { rowReader, stamped } from './table-row.ts';

export type TableOptions = {
  map: ColumnMap;
  encoding?: string | undefined;
  sheet?: string | undefined;
  dateOrder?: DateOrder | undefined;
  timeZone?: string | undefined;
  hasFiles: boolean;
  warn: Warn;
  /** Also reports which column each field is read from. */
  explain?: boolean | undefined;
};

/** The order of day and month, if the file's dates prove one and none contradicts it. */
const provenOrder = async (table: TableFile, columns: Columns): Promise<DateOrder | undefined> => {
  const dates = [...columns.openedAt, ...columns.closedAt, ...columns.updatedAt];
  const messages = [...columns.comments, ...columns.replies, ...columns.notes, ...columns.attachments];
  const proven = new Set<DateOrder | undefined>();
  for await (const { cells, fault } of table.rows()) {
    if (fault) continue;
    const texts = [
      ...dates.map((i) => cells[i]),
      ...messages.map((i) => stamped.exec(cells[i] ?? '')?.groups?.at),
    ];
    for (const text of texts) proven.add(dateOrderOf([text ?? '']));
  }
  proven.delete(undefined);
  return proven.size === 1 ? [...proven][0] : undefined;
};

/** The fields whose name differs from their path in a ticket. */
const fieldsByPath: Record<string, string> = {
  '/requester/email': 'requesterEmail',
  '/requester/phone': 'requesterPhone',
  '/moduleHint': 'module',
};

const faultLocator =
  ({ sheet, header }: TableFile, columns: Columns) =>
  (fault: FieldFault): FieldFault => {
    const name = fieldsByPath[fault.path] ?? fault.path.split('/')[1];
    const positions = fields.flatMap((field) => (field === name ? columns[field] : []));
    const headings = new Set(positions.map((i) => header.headings[i]));
    return placed({ sheet, heading: [...headings].join(', ') }, fault);
  };

/** @throws TableError if the file as a whole cannot be read. */
export async function* readTableTickets(source: TableSource, options: TableOptions): AsyncGenerator<Entry> {
  const { map, encoding, sheet, dateOrder, timeZone, hasFiles, warn } = options;
  const score = (headings: string[]): number =>
    Object.values(columnsIn(headings, map)).filter((found) => found.length > 0).length;
  const table = await openTableFile(source, { score, encoding, sheet });
  const header = table.header.headings;
  const columns = columnsIn(header, map);
  inSheet(table.sheet, () => checkColumns(table.header, columns, map));
  const system = systemOf(header);
  const pairs = system?.source === 'jira' ? accountColumns(header) : [];
  if (options.explain) {
    const guessed = fields
      .filter((field) => !map.columns[field])
      .flatMap((field) => columns[field].map((i) => `${header[i]} → ${field}`));
    if (system) warn(msg('ticketImport.recognised', { source: system.source }));
    if (guessed.length > 0) warn(msg('ticketImport.columnsGuessed', { columns: [...new Set(guessed)] }));
  }
  const used = new Set([...Object.values(columns).flat(), ...pairs.map(({ id }) => id)]);
  const ignored = [...new Set(header.filter((heading, i) => heading !== '' && !used.has(i)))];
  for (const note of table.notes) warn(note);
  if (ignored.length > 0) warn(msg('ticketImport.columnsIgnored', { headings: ignored }));

  const accounts = await readAccounts(table, pairs, columns);
  const times = { order: dateOrder, stated: dateOrder !== undefined, timeZone };
  const read = rowReader({ header, columns, map, times, system, accounts, hasFiles, warn });
  const locate = faultLocator(table, columns);
  const checkCells = cellChecker(header, columns, warn);
  let isOrderKnown = times.stated;
  for await (const row of table.rows((line) => warn(msg('ticketImport.rowIgnored'), line))) {
    if (!row.fault && isTotalIn(row.cells, (i) => used.has(i))) {
      warn(msg('ticketImport.rowIgnored'), row.line);
      continue;
    }
    let entry = read(row);
    if (!isOrderKnown && entry.errors.some(({ code }) => code === 'ambiguousDate')) {
      isOrderKnown = true;
      times.order = await provenOrder(table, columns);
      if (times.order) warn(msg('ticketImport.orderProven', { order: times.order }));
      entry = read(row);
    }
    if (system) entry.ticket.source = system.source;
    if (!row.fault) entry.errors.push(...checkCells(row));
    yield { ...entry, locate };
  }
}
