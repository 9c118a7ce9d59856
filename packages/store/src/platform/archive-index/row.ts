/**
 * The fields of archived tickets that lists and reports filter by, 500 tickets to a row, so that a year of them is read in
 * a few rows and filtered in the process. None of them changes once a ticket is archived.
 */

import { countsAt } from '@perennial/domain/contracts/attainment/in-period';
import { reportedPlace } from '@perennial/domain/desk/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { mongo } from 'mongoose';
import type { TicketRow } from '../../desk/ticket/row.ts';
import { duesOf, promisesOf } from './promises.ts';

export const pageSize = 500;
export const pageOf = (number: number): number => Math.floor(number / pageSize);

const columns = [
  'customer',
  'site',
  'module',
  'group',
  'assignee',
  'state',
  'level',
  'sla',
  'promises',
  'tags',
  'majorIncident',
] as const;
export type Column = (typeof columns)[number];

/** What is asked of one ticket, each as a word. */
export type Words = { [C in Column]?: string };

/** The words that occur, and for each place of the page the character that stands for its word. */
type ColumnRow = { name: Column | 'dues'; words: string[]; places: string };

export type ArchiveIndexRow = {
  /** `{tenant}/{page}` */
  _id: string;
  tenant: string;
  page: number;
  /** When the ticket of each place was opened: epoch ms, as doubles. */
  openedAt: Buffer | mongo.Binary;
  columns: ColumnRow[];
  /** For reports alone: whoever reads without it is spared half of the row. */
  reported?: {
    /** When each ticket was last of account, written as `openedAt`; see `story-end.ts`. */
    endedAt: Buffer | mongo.Binary;
    dues: ColumnRow;
  };
};

export const withoutReported = { reported: 0 } as const;

const nothing = ' ';
const firstCode = nothing.charCodeAt(0) + 1;

const emptyColumn = (name: ColumnRow['name']): ColumnRow => ({
  name,
  words: [],
  places: nothing.repeat(pageSize),
});

export const columnOf = ({ columns }: Pick<ArchiveIndexRow, 'columns'>, name: Column): ColumnRow =>
  columns.find((column) => column.name === name) ?? emptyColumn(name);

export const duesIn = ({ reported }: ArchiveIndexRow): ColumnRow => reported?.dues ?? emptyColumn('dues');

/** Which of the column's words stands at a place; below 0 where there is none. */
export const wordAt = ({ places }: ColumnRow, place: number): number => places.charCodeAt(place) - firstCode;

/** The driver gives its own type back for what was written as a buffer. */
export const bytesOf = (bytes: Buffer | mongo.Binary): Buffer =>
  Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer);

type Asked = Pick<
  TicketRow,
  'customer' | 'record' | 'assignee' | 'state' | 'level' | 'sla' | 'tags' | 'majorIncident'
>;

const wordsOf = ({ customer, record, assignee, state, level, sla, tags, majorIncident }: Asked): Words => ({
  customer,
  site: reportedPlace(record, 'site'),
  module: reportedPlace(record, 'module'),
  state,
  level,
  sla: sla.join(' '),
  ...(assignee === undefined ? {} : { assignee }),
  // A tag contains no comma.
  ...(tags === undefined ? {} : { tags: tags.join(',') }),
  ...(majorIncident === undefined ? {} : { majorIncident }),
});

/**
 * The last instant at which a ticket is of account to a report: its last change, or a promise that was due after it. One
 * that was never given a due instant counts at any time.
 */
const storyEnd = ({ updatedAt, clocks }: Pick<TicketRecord, 'updatedAt' | 'clocks'>): number =>
  Math.max(
    updatedAt,
    ...clocks
      .filter(({ state }) => state !== 'cancelled')
      .map((clock) => countsAt(clock) ?? Number.POSITIVE_INFINITY),
  );

/** The page with these tickets in it, too; adding one again changes nothing. */
export const pageWith = (
  { tenant, page, old }: { tenant: string; page: number; old: ArchiveIndexRow | undefined },
  added: readonly TicketRow[],
): ArchiveIndexRow => {
  const instants = (before: ArchiveIndexRow['openedAt'] | undefined): Buffer =>
    before ? Buffer.from(bytesOf(before)) : Buffer.alloc(pageSize * 8);
  const [openedAt, endedAt] = [instants(old?.openedAt), instants(old?.reported?.endedAt)];
  const tickets = added.map((row) => {
    const place = row.number % pageSize;
    openedAt.writeDoubleLE(row.openedAt, place * 8);
    endedAt.writeDoubleLE(storyEnd(row.record), place * 8);
    const { group } = row.record;
    const promised = { promises: promisesOf(row.record), dues: duesOf(row.record) };
    const words: Words & { dues: string } = { ...wordsOf(row), ...promised };
    return { place, words: group === undefined ? words : { ...words, group } };
  });
  const columnWith = (before: ColumnRow): ColumnRow => {
    const { name } = before;
    const words = [...before.words];
    const places = [...before.places];
    for (const { place, words: own } of tickets) {
      const word = own[name];
      if (word !== undefined && !words.includes(word)) words.push(word);
      places[place] = word === undefined ? nothing : String.fromCharCode(firstCode + words.indexOf(word));
    }
    return { name, words, places: places.join('') };
  };
  return {
    _id: `${tenant}/${page}`,
    tenant,
    page,
    openedAt,
    columns: columns.map((name) => columnWith(columnOf(old ?? { columns: [] }, name))),
    reported: { endedAt, dues: columnWith(old ? duesIn(old) : emptyColumn('dues')) },
  };
};
