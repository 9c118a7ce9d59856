/** A delivery that users enter in the new system after the cut-over, and how the old one shows it once it is there, too. */
import { openSession } from '@perennial/connectors/database/postgres/session';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import pg from 'pg';
import type { Flavour } from '../faults/fault.ts';

/** As users come: without what our own sessions may. */
const asUser = async (url: string, statements: readonly string[]): Promise<void> => {
  const client = new pg.Client({ connectionString: url, application_name: 'erp' });
  await client.connect();
  try {
    for (const sql of statements) await client.query(sql);
  } finally {
    await client.end();
  }
};

export const enterDelivery = (url: string): Promise<void> =>
  asUser(url, [
    "INSERT INTO delivery SELECT 'DN-DEMO', customer_no, warehouse_code, '2026-11-03', 'posted', user_id, '加急' FROM delivery LIMIT 1",
    "INSERT INTO delivery_line SELECT 'DN-DEMO', 1, item_no, 3, 12.5 FROM item LIMIT 1",
  ]);

export const cancelDelivery = (url: string): Promise<void> =>
  asUser(url, [
    "DELETE FROM delivery_line WHERE delivery_no = 'DN-DEMO'",
    "DELETE FROM delivery WHERE delivery_no = 'DN-DEMO'",
  ]);

const inPostgres = async (url: string): Promise<string | undefined> => {
  const client = await openSession({ connectionString: url, name: 'demo', schema: 'public' });
  try {
    // As bytes: the old system does not say how it writes.
    const { rows } = await client.query<{ hex: string }>(
      "SELECT encode(convert_to(remark, 'SQL_ASCII'), 'hex') AS hex FROM sal_delivery WHERE dlv_no = 'DN-DEMO'",
    );
    const [row] = rows;
    return row && new TextDecoder('gbk').decode(Buffer.from(row.hex, 'hex'));
  } finally {
    await client.end();
  }
};

const inMariadb = async (uri: string): Promise<string | undefined> => {
  const client = await createConnection({ uri, charset: 'utf8mb4' });
  try {
    const [rows] = await client.query<RowDataPacket[]>(
      "SELECT remark FROM sal_delivery WHERE dlv_no = 'DN-DEMO'",
    );
    return rows[0]?.remark;
  } finally {
    await client.end();
  }
};

/** Nothing while it is not there. */
export const remarkInTheOldSystem = (flavour: Flavour, url: string): Promise<string | undefined> =>
  flavour === 'postgres' ? inPostgres(url) : inMariadb(url);
