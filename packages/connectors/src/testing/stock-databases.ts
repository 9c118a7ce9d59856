/** A table `stock` on each engine. The role `reader` may read it, and `clerk` may also update it. */
import mysql from 'mysql2/promise';
import pg from 'pg';
import { mariadbMissing, startMariadb } from './mariadb.ts';
import { startPostgres } from './postgres.ts';

const tables = [
  'create table stock (lot varchar(9), qty int)',
  "insert into stock values ('批-1', 3), ('L-2', null), ('L-3', 5)",
];

const databases = {
  PostgreSQL: async () => {
    const { url, stop } = await startPostgres();
    const client = new pg.Client(url);
    await client.connect();
    const taint =
      "create function taint() returns int language sql security definer as 'delete from stock returning qty'";
    const roles = ['reader', 'clerk'].map(
      (role) => `create role ${role} login password 'pw'; grant select on stock to ${role}`,
    );
    for (const sql of [...tables, taint, ...roles, 'grant update on stock to clerk']) await client.query(sql);
    await client.end();
    return {
      as: (role: string) => url.replace(/\/\/.*@/, `//${role}:pw@`),
      owner: url,
      stop,
      input: '$1',
      sleep: 'pg_sleep',
    };
  },
  MariaDB: async () => {
    const { url, stop } = await startMariadb();
    const client = await mysql.createConnection({ allowPublicKeyRetrieval: true, uri: url() });
    const taint = 'create function taint() returns int begin delete from stock; return 1; end';
    const roles = ['reader', 'clerk'].map((role) => `grant select on erp.* to ${role} identified by 'pw'`);
    for (const sql of [
      'create database erp charset utf8mb4',
      'use erp',
      ...tables,
      taint,
      ...roles,
      'grant update on stock to clerk',
    ])
      await client.query(sql);
    await client.end();
    return {
      as: (role: string) => url('erp').replace(/\/\/.*@/, `//${role}:pw@`),
      owner: url('erp'),
      stop,
      input: '?',
      sleep: 'sleep',
    };
  },
};

export const stockDatabases = Object.entries(databases)
  .filter(([name]) => name !== 'MariaDB' || !mariadbMissing)
  .map(([name, start]) => ({ name, start }));
