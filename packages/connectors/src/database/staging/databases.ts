/** A staging database is owned by a role of the same name, which has no other privilege. */
import { createHmac } from 'node:crypto';
import { msg } from '@perennial/messages/message';
import type pg from 'pg';
import { ident, literal } from '../postgres/identifier.ts';
import { textRows } from '../postgres/session.ts';
import { setupFault } from '../source-error.ts';

/** The password is derived from the staging account's, so every worker knows it and nothing stores it. */
export const loginUrl = (serverUrl: string, name: string): string => {
  const url = new URL(serverUrl);
  if (url.password === '') throw setupFault(msg('staging.account'));
  url.password = createHmac('sha256', url.password).update(name).digest('hex');
  url.username = name;
  url.pathname = `/${name}`;
  // The driver would prefer these to the role's own login.
  for (const parameter of ['user', 'password']) url.searchParams.delete(parameter);
  return url.href;
};

const hasRows = async (server: pg.Client, sql: string, ...values: string[]): Promise<boolean> =>
  (await textRows(server, sql, values)).length > 0;

export const hasDatabase = (server: pg.Client, name: string): Promise<boolean> =>
  hasRows(server, 'SELECT FROM pg_database WHERE datname = $1', name);

/** Safe to repeat. The session holds a lock on the name until it ends. */
export const createDatabase = async (server: pg.Client, url: string): Promise<void> => {
  const { username: name, password } = new URL(url);
  const isAllowed = await hasRows(
    server,
    'SELECT FROM pg_roles WHERE rolname = current_user AND (rolsuper OR rolcreatedb AND rolcreaterole)',
  );
  if (!isAllowed) throw setupFault(msg('staging.account'));
  const id = ident(name);
  await server.query('SELECT pg_advisory_lock(7214, hashtext($1))', [name]);
  if (!(await hasRows(server, 'SELECT FROM pg_roles WHERE rolname = $1', name)))
    await server.query(`CREATE ROLE ${id}; GRANT ${id} TO CURRENT_USER`);
  if (!(await hasDatabase(server, name)))
    await server.query(
      `CREATE DATABASE ${id} OWNER ${id} TEMPLATE template0 ENCODING 'UTF8' LC_COLLATE 'C' LC_CTYPE 'C'`,
    );
  // The login comes last: a database that accepts it is complete.
  await server.query(
    `REVOKE ALL ON DATABASE ${id} FROM PUBLIC; ALTER ROLE ${id} LOGIN PASSWORD ${literal(password)}`,
  );
};

export const dropDatabase = async (server: pg.Client, name: string): Promise<void> => {
  // WITH (FORCE) would need the privilege to end an autovacuum worker too.
  await server.query('SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = $1', [name]);
  await server.query(`DROP DATABASE IF EXISTS ${ident(name)}`);
  await server.query(`DROP ROLE IF EXISTS ${ident(name)}`);
};

/** Drops the databases with this prefix whose creating session has ended, as after a worker was killed. */
export const dropAbandoned = async (server: pg.Client, prefix: string): Promise<void> => {
  const names = await textRows(server, 'SELECT rolname FROM pg_roles WHERE starts_with(rolname, $1)', [
    prefix,
  ]);
  for (const name of names.flat().map(String))
    if (await hasRows(server, 'SELECT WHERE pg_try_advisory_lock(7214, hashtext($1))', name))
      await dropDatabase(server, name);
};
