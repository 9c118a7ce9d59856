/** Rows that are held back, named one by one or chosen by table and rule. */
import type { Command } from 'commander';
import { call, type GlobalFlags } from '../../call.ts';
import { CliFailure, exitCode, usage } from '../../failure.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { listAt, textAt } from '../../json.ts';

export type RowName = { table: string; chunk: number; ordinal: number };

/** `items/3/17`; a table's name may hold a slash itself. @throws CliFailure */
export const rowOf = (text: string): RowName => {
  const [, table, chunk, ordinal] = /^(.+)\/(\d{1,9})\/(\d{1,15})$/.exec(text) ?? [];
  if (table === undefined) throw usage(`${text}: name the row as \`quarantine list\` shows it: items/3/17`);
  return { table, chunk: Number(chunk), ordinal: Number(ordinal) };
};

export type Chosen = { table?: string; rule?: string };

export const addRows = (command: Command): Command =>
  command
    .argument('<no>', 'e.g. M-1001')
    .argument('[rows...]', 'as `quarantine list` shows them: items/3/17')
    .option('--table <name>', 'all that are held back of this table')
    .option('--rule <id>', 'all that are held back by this rule');

/** What was typed, before anything is asked or sent. @throws CliFailure */
export const namedRows = (names: string[], chosen: Chosen): RowName[] => {
  if (Object.keys(chosen).length > 0 === names.length > 0)
    throw usage('name the rows, or choose them by --table and --rule');
  return names.map(rowOf);
};

/** Those named, or every row that is held back now, as far as it is chosen. @throws CliFailure where there is none. */
export const chosenRows = async (
  io: Io,
  flags: GlobalFlags,
  no: string,
  { named, chosen }: { named: RowName[]; chosen: Chosen },
): Promise<RowName[]> => {
  const rows = [...named];
  for (let cursor: string | undefined; named.length === 0; ) {
    const query = { ...chosen, state: 'open', limit: 200, cursor };
    const of = { method: 'GET', path: path('v1', 'migrations', no, 'quarantine'), query } as const;
    const answer = await call(io, flags, 'intake', of);
    rows.push(...listAt(answer.json, 'items').map((one) => rowOf(textAt(one, 'id'))));
    cursor = textAt(answer.json, 'nextCursor') || undefined;
    if (cursor === undefined) break;
  }
  if (rows.length === 0) throw new CliFailure(exitCode.notFound, ['no such row is held back']);
  return rows;
};
