/** The customer's PostgreSQL server. Perennial gets two ordinary roles on it, and no superuser. */

import { randomUUID } from 'node:crypto';
import { statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { startPostgres } from '@perennial/connectors/testing/postgres';
import { rootOf } from '@perennial/devstack/here';
import { ensureProgram } from '@perennial/devstack/programs';
import { run } from './run.ts';

export type Server = {
  /** The folder of `psql` and `pg_dump`. */
  bin: string;
  host: string;
  urlOf: (role: 'tryton' | 'reader', database: string) => string;
  tool: (name: string, ...args: string[]) => Promise<string>;
  /** Runs a query in `psql`, and returns a line for each row. */
  sql: (url: string, query: string) => Promise<string[]>;
  /** Returns the owner's URL. */
  createDatabase: (name: string, dump?: string) => Promise<string>;
  stop: () => Promise<void>;
};

const othersMayEnter = (folder: string): boolean =>
  (statSync(folder).mode & 0o001) !== 0 && (folder === '/' || othersMayEnter(dirname(folder)));

export const installPostgres = (home: string): Promise<string> => {
  // Root runs PostgreSQL as `nobody`, who cannot reach a clone in a private folder such as /root.
  const isHidden = process.getuid?.() === 0 && !othersMayEnter(rootOf());
  return ensureProgram('postgres', isHidden ? home : rootOf());
};

export const startServer = async (home: string): Promise<Server> => {
  const program = await installPostgres(home);
  const bin = dirname(program);
  const { url: admin, stop } = await startPostgres([], program);
  const { host } = new URL(admin);
  const passwords = { tryton: randomUUID(), reader: randomUUID() };
  const urlOf: Server['urlOf'] = (role, database) =>
    `postgresql://${role}:${passwords[role]}@${host}/${database}`;
  const tool: Server['tool'] = (name, ...args) =>
    run(join(bin, name), args, { env: { PGCLIENTENCODING: 'UTF8' } });
  const sql: Server['sql'] = async (url, query) =>
    (await tool('psql', '-XAtq', '-c', query, url)).split('\n').filter(Boolean);
  await sql(
    admin,
    `CREATE ROLE tryton LOGIN CREATEDB PASSWORD '${passwords.tryton}' IN ROLE pg_signal_backend;
     CREATE ROLE reader LOGIN PASSWORD '${passwords.reader}' IN ROLE pg_read_all_data, pg_monitor`,
  );
  const createDatabase: Server['createDatabase'] = async (name, dump) => {
    const url = urlOf('tryton', name);
    await sql(urlOf('tryton', 'postgres'), `CREATE DATABASE ${name} TEMPLATE template0`);
    if (dump) await tool('pg_restore', '--single-transaction', '-d', url, dump);
    return url;
  };
  return { bin, host, urlOf, tool, sql, createDatabase, stop };
};
