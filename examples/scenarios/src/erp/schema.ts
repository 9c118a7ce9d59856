/** The database goes from version to version, and back; each step is one transaction with the note of where it stands. */
import { readFile } from 'node:fs/promises';
import type pg from 'pg';
import { dbOf, inTransaction } from './database.ts';
import type { Place } from './place.ts';
import { upTo } from './release.ts';

/** Undefined for a database without any. */
export const schemaVersion = async (client: pg.Client): Promise<string | undefined> => {
  const db = dbOf(client);
  const [there] = await db.query(`SELECT to_regclass('schema_version') AS name`);
  if (!there?.name) return undefined;
  const [row] = await db.query('SELECT version FROM schema_version');
  return row?.version ?? undefined;
};

/** Up or down, by the scripts of the installed releases. */
export const migrate = async (client: pg.Client, place: Place, to: string): Promise<void> => {
  const from = await schemaVersion(client);
  const [now, then] = [from === undefined ? [] : upTo(from), upTo(to)];
  const faults = await place.faults();
  const step = (version: string, script: string, reached: string): Promise<void> =>
    inTransaction(client, async () => {
      const files = [script, ...(script === 'up.sql' ? faults.map((fault) => `faults/${fault}.sql`) : [])];
      for (const file of files.filter((name) => place.has(`releases/${version}/${name}`)))
        await client.query(await readFile(place.at('releases', version, file), 'utf8'));
      await client.query('CREATE TABLE IF NOT EXISTS schema_version (version text NOT NULL)');
      await client.query('DELETE FROM schema_version');
      await client.query('INSERT INTO schema_version VALUES ($1)', [reached]);
    });
  for (const version of then.slice(now.length)) await step(version, 'up.sql', version);
  for (const version of now.slice(then.length).reverse())
    await step(version, 'down.sql', now[now.indexOf(version) - 1] ?? to);
};
