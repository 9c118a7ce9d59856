/** Databases of the small ERP with somebody who works in them. */
import { literal } from '@perennial/connectors/database/mysql/identifier';
import {
  endSession,
  textRows as mysqlRows,
  openSession as openMysql,
} from '@perennial/connectors/database/mysql/session';
import { openSession, textRows } from '@perennial/connectors/database/postgres/session';
import type { TestMariadb } from '@perennial/connectors/testing/mariadb';
import type { TestPostgres } from '@perennial/connectors/testing/postgres';
import { columnsOf, newErp, type Rows, type Tables } from './small-erp.ts';

export type Erp = {
  url: string;
  /** As it is called there. */
  table: (name: keyof Tables) => string;
  run: (sql: string) => Promise<Rows>;
  /** Everything it holds, in the order of its keys. */
  all: () => Promise<Tables>;
  close: () => Promise<void>;
};

const erpOf = (url: string, table: Erp['table'], run: Erp['run'], close: () => Promise<void>): Erp => {
  const rows = async (name: keyof Tables): Promise<Rows> => {
    const found = await run(`SELECT ${columnsOf[name].join(', ')} FROM ${table(name)}`);
    return found.sort((a, b) => (a.join('\n') < b.join('\n') ? -1 : 1));
  };
  const all = async () => ({
    unit: await rows('unit'),
    item: await rows('item'),
    stock: await rows('stock'),
  });
  return { url, table, run, all, close };
};

/** Empty. Whoever freezes it ends all sessions, so that each work here has one of its own. */
export const createNew = async (server: TestPostgres, name: string): Promise<Erp> => {
  const within = async (connectionString: string, sql: string): Promise<Rows> => {
    const client = await openSession({ connectionString, name: 'erp', schema: 'public' });
    try {
      return await textRows(client, sql);
    } finally {
      await client.end();
    }
  };
  await within(server.url, `CREATE DATABASE ${name}`);
  const url = server.url.replace(/[^/]*$/, name);
  for (const sql of newErp) await within(url, sql);
  return erpOf(
    url,
    (table) => table,
    (sql) => within(url, sql),
    async () => undefined,
  );
};

/** In MariaDB, in GBK. */
export const createOld = async (
  server: TestMariadb,
  name: string,
  { unit, item, stock }: Tables,
): Promise<Erp> => {
  const { client } = await openMysql(server.url());
  const run = (sql: string): Promise<Rows> => mysqlRows(client, sql);
  const insert = (table: string, rows: Rows): Promise<Rows> => {
    const of = rows.map((row) => `(${row.map((v) => (v === null ? 'NULL' : literal(v))).join(', ')})`);
    return run(`INSERT INTO ${table} VALUES ${of.join(', ')}`);
  };
  for (const sql of [
    'SET SESSION TRANSACTION READ WRITE',
    'SET character_set_results = utf8mb4',
    `CREATE DATABASE ${name} CHARACTER SET gbk`,
    `USE ${name}`,
    'CREATE TABLE t_unit (code varchar(10) PRIMARY KEY, name varchar(40) NOT NULL)',
    `CREATE TABLE t_item (id bigint unsigned PRIMARY KEY, name varchar(80) NOT NULL, price decimal(18,6) NOT NULL,
       unit_code varchar(10) NOT NULL, made_on date)`,
    `CREATE TABLE t_stock (item_id bigint unsigned, lot varchar(40), quantity decimal(12,2) NOT NULL,
       PRIMARY KEY (item_id, lot))`,
  ])
    await run(sql);
  await insert('t_unit', unit);
  await insert('t_item', item);
  await insert('t_stock', stock);
  return erpOf(
    server.url(name),
    (table) => `t_${table}`,
    run,
    () => endSession(client),
  );
};
