/** Checks statements against the databases and folders themselves, with `psql` and none of Perennial's code. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { say } from '@perennial/legacy-erp/demo/program';
import type { Server } from './database.ts';
import type { Written } from './writer.ts';

/** A wrong statement fails the demo, after the others have been checked. */
export const confirm = <T>(statement: string, stated: T, found: T): void => {
  if (isDeepStrictEqual(stated, found)) {
    say(`confirmed: ${statement}: ${stated}`);
    return;
  }
  say(`WRONG: ${statement}: stated ${JSON.stringify(stated)}, found ${JSON.stringify(found)}`);
  process.exitCode = 1;
};

/** A Tryton database, and the folder of its attachments. */
export type Copy = { database: string; files: string };

/** Counts the records that the copy has. Rejects if the file of one of its attachments is missing or damaged. */
export const countPresent = async (
  { sql }: Server,
  { database, files }: Copy,
  written: readonly Written[],
): Promise<number> => {
  const names = {
    party_party: await sql(database, 'SELECT name FROM party_party'),
    ir_attachment: await sql(database, 'SELECT name FROM ir_attachment'),
  };
  for (const row of await sql(database, 'SELECT file_id, name FROM ir_attachment')) {
    const [id = '', name] = row.split('|');
    const file = join(files, id.slice(0, 2), id.slice(2, 4), id);
    if ((await readFile(file, 'utf8')) !== name) throw new Error(`The attachment ${file} is damaged`);
  }
  return written.filter(({ table, name }) => names[table].includes(name)).length;
};
