/** Reads tickets from NDJSON, one per line. */

import { stat } from 'node:fs/promises';
import type { ColumnMap } from '@perennial/domain/desk/ticket-import/column-map';
import { isObject } from '@perennial/domain/input/is-object';
import { valueMapper } from '@perennial/features/desk/ticket-import/read/column-map';
import { type Entry, objectsIn } from '@perennial/features/desk/ticket-import/read/entry';
import { readTime, type TimeOptions } from '@perennial/features/desk/ticket-import/read/times';
import { known, readRating } from '@perennial/features/desk/ticket-import/read/values';
import { type Message, msg } from '@perennial/messages/message';
import { TableError } from '@perennial/tabular/error';
import { openTextFile, type TextFile } from '@perennial/tabular/stream/text-file';

/** Room for one attachment of the largest size in base64. */
const maxLineLength = 40_000_000;

const withOffset = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/;

/** A line that is too long comes without its text. */
async function* linesOf(file: TextFile): AsyncGenerator<{ text: string | undefined; bytes: number }> {
  let start: string | undefined = '';
  let afterReturn = false;
  let bytes = 0;
  for await (const piece of file.pieces()) {
    ({ bytes } = piece);
    const lines: string[] = piece.text
      .slice(afterReturn && piece.text.startsWith('\n') ? 1 : 0)
      .split(/\r\n|\r|\n/);
    afterReturn = piece.text.endsWith('\r');
    for (const [i, line] of lines.entries()) {
      start = start === undefined || start.length + line.length > maxLineLength ? undefined : start + line;
      if (i === lines.length - 1) break;
      yield { text: start, bytes };
      start = '';
    }
  }
  yield { text: start, bytes };
}

/** Other tools write null or "" for a missing value, pad text with NUL, and may cut a character in half. */
const tidy = (_key: string, value: unknown): unknown => {
  if (value === null || value === '') return undefined;
  return typeof value === 'string' ? value.toWellFormed().replaceAll('\0', '') : value;
};

type Options = { map: ColumnMap; encoding?: string | undefined; times: TimeOptions };

export async function* readNdjsonTickets(
  path: string,
  { map, encoding, times }: Options,
): AsyncGenerator<Entry> {
  const file = await openTextFile(path, encoding);
  const { size } = await stat(path);
  const mapValue = valueMapper(map);

  const normalize = (entry: Entry): void => {
    const { ticket, errors } = entry;
    if (Number.isSafeInteger(ticket.id)) ticket.id = String(ticket.id);
    for (const field of [
      'state',
      'type',
      'level',
      'impact',
      'urgency',
      'channel',
      'customer',
      'site',
      'module',
      'assignee',
    ] as const)
      if (typeof ticket[field] === 'string') {
        const value = mapValue(field, ticket[field]);
        ticket[field] = known(field, value) ?? value;
      }
    if (typeof ticket.rating === 'string') ticket.rating = readRating(ticket.rating) ?? ticket.rating;
    const time = (owner: Record<string, unknown>, field: string, path: string): void => {
      const given = owner[field];
      if (typeof given !== 'string' || withOffset.test(given)) return;
      const read = readTime(given, times);
      if (typeof read === 'string') owner[field] = read;
      else errors.push({ path, ...read });
    };
    for (const field of ['openedAt', 'closedAt']) time(ticket, field, `/${field}`);
    for (const [i, message] of objectsIn(ticket.messages).entries()) time(message, 'at', `/messages/${i}/at`);
  };

  const parse = (text: string | undefined): Record<string, unknown> | Message[] => {
    if (text === undefined) return [msg('ticketImport.lineTooLong', { megabytes: maxLineLength / 1e6 })];
    if (file.damaged && text.includes('\uFFFD'))
      return [msg('table.damagedRow', { encoding: file.encoding })];
    try {
      const value: unknown = JSON.parse(text, tidy);
      return isObject(value) ? value : [msg('ticketImport.notAnObject')];
    } catch (error) {
      if (!(error instanceof SyntaxError || error instanceof RangeError)) throw error;
      return [msg('ticketImport.notJson', { detail: error.message.slice(0, 200) })];
    }
  };

  let line = 0;
  let isFirst = true;
  for await (const { text, bytes } of linesOf(file)) {
    line += 1;
    // A byte order mark in the middle comes from joining files.
    const trimmed = text?.trim();
    if (trimmed === '') continue;
    if (isFirst && (trimmed === '{' || trimmed?.startsWith('[')))
      throw new TableError('json', msg('ticketImport.notNdjson'), line);
    isFirst = false;
    const parsed = parse(trimmed);
    const entry: Entry = {
      line,
      progress: bytes / size,
      ticket: Array.isArray(parsed) ? {} : parsed,
      errors: [],
    };
    if (Array.isArray(parsed))
      entry.errors.push(...parsed.map((fault) => ({ path: '', code: 'json', ...fault })));
    else normalize(entry);
    yield entry;
  }
}
