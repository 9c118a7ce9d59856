/** What users wrote in the new system and the old one does not have: a row of a table, or of a spreadsheet. */
import { at, type Json, listAt, textAt } from '../json.ts';
import { renderFitted } from './fit.ts';
import { rejectionLine } from './migration.ts';
import { named } from './named.ts';
import { headingsOf } from './reader.ts';
import type { Reader } from './ticket.ts';
import { shownInstant } from './time.ts';
import { say, type Word } from './words.ts';

export const laterWriteHeadings = ['table', 'state', 'change', 'at', 'because'] as const satisfies Word[];

const changeOf = (write: Json): Word => {
  if (at(write, 'row') !== null) return 'rowWritten';
  return Object.keys(Object(at(write, 'key'))).length === 0 ? 'tableEmptied' : 'rowDeleted';
};

const whyOf = (write: Json, { lang }: Reader): string =>
  textAt(write, 'state') === 'listed'
    ? say(lang, 'notCarried')
    : listAt(write, 'reasons')
        .map((one) => rejectionLine(one, lang))
        .join('; ');

export const laterWriteCells = (write: Json, reader: Reader): string[] => [
  textAt(write, 'table'),
  named(reader.lang, 'later', textAt(write, 'state')),
  say(reader.lang, changeOf(write)),
  shownInstant(textAt(write, 'notedAt'), reader.timeZone),
  whyOf(write, reader),
];

export const laterWritesTable = (writes: Json[], reader: Reader): string =>
  renderFitted(
    headingsOf(reader, ['key', ...laterWriteHeadings]),
    writes.map((write) => {
      const key = at(write, 'key') ?? {};
      const name = Object.keys(Object(key)).map((column) => `${column}=${textAt(key, column)}`);
      return [name.join(' '), ...laterWriteCells(write, reader)];
    }),
    // The instant stays whole; a row without a key is named by all its values, which may be many.
    [1 + laterWriteHeadings.indexOf('at')],
  );
