/** Copies of the database: a backup in a file, and a snapshot beside it on the same server. */
import { mkdir, readdir, readFile, rename, writeFile } from 'node:fs/promises';
import { setTimeout as rest } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import pg from 'pg';
import { dbOf, withClient } from './database.ts';
import type { Place } from './place.ts';
import { migrate, schemaVersion } from './schema.ts';

type Backup = { version: string; at: string; tables: [name: string, rows: string][] };

/**
 * Rows as the database writes them: no number passes through a float. A column that was dropped and made again comes last,
 * which is no difference: `jsonb` has them in an order of its own.
 */
export const readTables = async (client: pg.Client, tables: readonly string[]): Promise<Backup['tables']> => {
  const db = dbOf(client);
  const read: Backup['tables'] = [];
  for (const table of tables) {
    const [row] = await db.query(
      `SELECT coalesce(jsonb_agg(to_jsonb(t) ORDER BY to_jsonb(t)::text), '[]')::text AS rows FROM ${table} t`,
    );
    read.push([table, row?.rows ?? '[]']);
  }
  return read;
};

/** While users work: all tables as they were at one moment. Answers the file. */
export const backup = (url: string, place: Place): Promise<string> =>
  withClient(url, async (client) => {
    await client.query('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY');
    const version = (await schemaVersion(client)) ?? '';
    const { tables } = await place.release(version);
    const made: Backup = { version, at: new Date().toISOString(), tables: await readTables(client, tables) };
    await mkdir(place.at('backups'), { recursive: true });
    const file = place.at('backups', `${made.at.replaceAll(':', '-')}.json`);
    await writeFile(`${file}.part`, JSON.stringify(made));
    await rename(`${file}.part`, file);
    return file;
  });

const isBackup = (value: unknown): value is Backup =>
  typeof value === 'object' && value !== null && 'version' in value && 'tables' in value;

export const newestBackup = async (place: Place): Promise<{ file: string; backup: Backup } | undefined> => {
  const files = (await readdir(place.at('backups')).catch(() => [])).filter((file) => file.endsWith('.json'));
  const newest = files.sort().at(-1);
  if (newest === undefined) return undefined;
  const file = place.at('backups', newest);
  const read: unknown = JSON.parse(await readFile(file, 'utf8'));
  if (!isBackup(read)) throw new Error(`${file} is no backup`);
  return { file, backup: read };
};

const besides = (url: string, suffix: string): { url: string; name: string; admin: string; own: string } => {
  const [other, admin] = [new URL(url), new URL(url)];
  const own = decodeURIComponent(other.pathname.slice(1));
  other.pathname = `/${own}${suffix}`;
  admin.pathname = '/postgres';
  return { url: other.href, name: pg.escapeIdentifier(`${own}${suffix}`), admin: admin.href, own };
};

/** The newest backup is put into a database of its own, read again, and compared. Answers the file. */
export const checkRestore = async (url: string, place: Place): Promise<string> => {
  const newest = await newestBackup(place);
  if (!newest) throw new Error('there is no backup');
  const scratch = besides(url, '_restore_check');
  const drop = `DROP DATABASE IF EXISTS ${scratch.name} WITH (FORCE)`;
  await withClient(scratch.admin, async (admin) => {
    await admin.query(drop);
    await admin.query(`CREATE DATABASE ${scratch.name}`);
  });
  try {
    await withClient(scratch.url, async (client) => {
      await migrate(client, place, newest.backup.version);
      for (const [table, rows] of newest.backup.tables)
        await client.query(
          `INSERT INTO ${table} SELECT * FROM json_populate_recordset(NULL::${table}, $1) ON CONFLICT DO NOTHING`,
          [rows],
        );
      const names = newest.backup.tables.map(([table]) => table);
      if (!isDeepStrictEqual(await readTables(client, names), newest.backup.tables))
        throw new Error(`${newest.file} does not restore what it was made of`);
    });
  } finally {
    await withClient(scratch.admin, (admin) => admin.query(drop));
  }
  return newest.file;
};

/** Somebody is still connected; or a copy that was cut off came to its end at the server all the same. */
const passing = new Set(['55006', '42P04', '23505']);

/** PostgreSQL copies a database that nobody is connected to. */
const replace = async (admin: pg.Client, name: string, from: string): Promise<void> => {
  for (let left = 50; ; left -= 1) {
    try {
      await admin.query(`DROP DATABASE IF EXISTS ${name} WITH (FORCE)`);
      await admin.query('SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = $1', [from]);
      await admin.query(`CREATE DATABASE ${name} TEMPLATE ${pg.escapeIdentifier(from)}`);
      return;
    } catch (error) {
      if (!(error instanceof pg.DatabaseError) || !passing.has(error.code ?? '') || left === 0) throw error;
      await rest(100);
    }
  }
};

const snapshotOf = (url: string) => besides(url, '_snapshot');

/** Once nobody writes any more. */
export const takeSnapshot = (url: string): Promise<void> => {
  const { admin, name, own } = snapshotOf(url);
  return withClient(admin, (client) => replace(client, name, own));
};

/** May be repeated, wherever it was cut off: the snapshot stays. */
export const restoreSnapshot = (url: string): Promise<void> => {
  const { admin, own } = snapshotOf(url);
  return withClient(admin, (client) => replace(client, pg.escapeIdentifier(own), `${own}_snapshot`));
};

export const hasSnapshot = (url: string): Promise<boolean> => {
  const { admin, own } = snapshotOf(url);
  return withClient(admin, async (client) => {
    const found = await dbOf(client).query('SELECT 1 AS there FROM pg_database WHERE datname = $1', [
      `${own}_snapshot`,
    ]);
    return found.length > 0;
  });
};
