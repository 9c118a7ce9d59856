import { laterWriteStates } from '@perennial/domain/migration/back/rules';
import { type Command, Option } from 'commander';
import { stringify } from 'csv-stringify/sync';
import { call, type GlobalFlags, globalFlags } from '../../call.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { at, type Json, listAt, textAt } from '../../json.ts';
import { laterWriteCells, laterWriteHeadings, laterWritesTable } from '../../output/later-writes.ts';
import { printPage } from '../../output/page.ts';
import { headingsOf, readerOf } from '../../output/reader.ts';
import type { Reader } from '../../output/ticket.ts';
import { writeOut } from '../file/write.ts';
import { wholeNumber } from '../read.ts';

type Query = { table?: string; state?: string; limit?: number; cursor?: string };

const page = (io: Io, flags: GlobalFlags, no: string, query: Query) =>
  call(io, flags, 'intake', { method: 'GET', path: path('v1', 'migrations', no, 'later-writes'), query });

const everything = async (io: Io, flags: GlobalFlags, no: string, query: Query): Promise<Json[]> => {
  const items: Json[] = [];
  for (let cursor = query.cursor; ; ) {
    const asked = { ...query, limit: 500, ...(cursor === undefined ? {} : { cursor }) };
    const answer = await page(io, flags, no, asked);
    items.push(...listAt(answer.json, 'items'));
    cursor = textAt(answer.json, 'nextCursor') || undefined;
    if (cursor === undefined) return items;
  }
};

/** Of a row that was deleted its key is left. */
const valuesOf = (write: Json): Json => at(write, 'row') ?? at(write, 'key') ?? {};

/** A column for each of the tables' own; a spreadsheet computes nothing that a user has typed. */
const csvOf = (writes: Json[], reader: Reader): string => {
  const own = [...new Set(writes.flatMap((write) => Object.keys(Object(valuesOf(write)))))];
  const rows = writes.map((write) => [
    ...laterWriteCells(write, reader),
    ...own.map((name) => textAt(valuesOf(write), name)),
  ]);
  return stringify([[...headingsOf(reader, laterWriteHeadings), ...own], ...rows], {
    bom: true,
    escape_formulas: true,
  });
};

/** GET /v1/migrations/{no}/later-writes */
export const addLaterWrites = (migrate: Command, io: Io): void => {
  const command = migrate
    .command('later-writes')
    .description('rows written in the new system since the cut-over that are not in the old one, and why')
    .argument('<no>', 'e.g. M-1001')
    .option('--table <name>', 'as the plan names it')
    .addOption(new Option('--state <state>', 'held and listed unless given').choices(laterWriteStates))
    .option('--csv <file>', 'all of them, to be carried over by hand')
    .option('--limit <n>', 'rows per page', wholeNumber)
    .option('--cursor <cursor>', 'next page, as the page before says');
  command.action(async (no: string, { csv, ...query }: Query & { csv?: string }) => {
    const flags = globalFlags(command);
    const reader = readerOf(io, flags);
    if (csv !== undefined)
      return writeOut(io, flags, csv, csvOf(await everything(io, flags, no, query), reader));
    const answer = await page(io, flags, no, query);
    printPage(io, flags, answer, (items) => laterWritesTable(items, reader));
  });
};
