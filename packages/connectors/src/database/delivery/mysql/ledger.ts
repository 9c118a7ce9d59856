/**
 * The list of delivered rows is kept in the database that has them. It commits with them, is restored with them, and is
 * found under any name of the connection.
 */
import { loadHash } from '../../checksum/bucket-sums.ts';
import type { Batch, Part } from '../port.ts';
import { changedKeys, changedRows, type Listed } from './changed-rows.ts';
import { unlessDenied } from './describe.ts';
import { type Layout, rowKey } from './rows.ts';
import { hasCode, type Session } from './session.ts';
import { quoted } from './values.ts';

type Details = Layout &
  Pick<Part, 'entry' | 'origin' | 'references'> & {
    /** AUTO_INCREMENT before the delivery. */
    counter?: string;
    /** Before the delivery: rows that referred to nothing in this table, by the reference's name. */
    dangling: Record<string, number>;
    /** Its rows follow the source until a cutover. */
    isLive?: true | undefined;
  };

export type Delivery = Details & {
  id: number;
  /** The id of its run's first delivery into the same table. */
  firstOfTable: number;
  run: string;
  /** As first delivered. */
  rows: number;
  /** The run that replaced it, or its own run after an undo. */
  removedBy: string | null;
};

const definitions = {
  perennial_delivery: `id int AUTO_INCREMENT PRIMARY KEY, run varchar(255) NOT NULL, table_name varchar(64) NOT NULL,
    row_count bigint NOT NULL DEFAULT 0, removed_by varchar(255), details longtext NOT NULL`,
  perennial_delivered_rows:
    'delivery int, first_row bigint, row_keys longblob NOT NULL, hashes longblob NOT NULL, PRIMARY KEY (delivery, first_row)',
  perennial_removed_rows:
    'delivery int, first_row bigint, column_names text NOT NULL, content longtext NOT NULL, PRIMARY KEY (delivery, first_row)',
};

export const ledgerTables = Object.keys(definitions);

export const cutoverLedger = {
  perennial_alias: `name varchar(191) PRIMARY KEY, side varchar(6) NOT NULL, run varchar(255) NOT NULL, fence int NOT NULL,
    at timestamp(3) NOT NULL DEFAULT CURRENT_TIMESTAMP(3) ON UPDATE CURRENT_TIMESTAMP(3)`,
  perennial_changed_rows: `first_delivery int, key_hash bigint unsigned, row_key text NOT NULL, delivery int, row_hash bigint unsigned,
    by_user boolean NOT NULL, PRIMARY KEY (first_delivery, key_hash)`,
};

export const createTable = ({ query }: Session, name: string, columns: string): Promise<unknown> =>
  query(`CREATE TABLE IF NOT EXISTS ${name} (${columns}) ENGINE=InnoDB CHARSET=utf8mb4 COLLATE=utf8mb4_bin`);

export const createLedger = async (
  session: Session,
  tables: Record<string, string> = definitions,
): Promise<void> => {
  for (const [name, columns] of Object.entries(tables)) await createTable(session, name, columns);
};

/** For a query of a table that only a run creates. */
export const unlessAbsent = <Row>(rows: Promise<Row[]>): Promise<Row[]> =>
  unlessDenied(rows, []).catch((error: unknown) => {
    if (hasCode(error, 'ER_NO_SUCH_TABLE')) return [];
    throw error;
  });

export const deliveries = async ({ query }: Session): Promise<Delivery[]> => {
  const sql =
    'SELECT id, run, row_count, removed_by, details, table_name FROM perennial_delivery ORDER BY id';
  const firsts = new Map<string, number>();
  return (await unlessAbsent(query(sql))).map(([id, run, rows, removedBy, details, table]) => ({
    ...JSON.parse(details ?? ''),
    id: Number(id),
    firstOfTable: firsts.getOrInsert(`${run}\0${table}`, Number(id)),
    run,
    rows: Number(rows),
    removedBy,
  }));
};

export const liveDeliveries = async (session: Session, runs?: readonly string[]): Promise<Delivery[]> =>
  (await deliveries(session)).filter(
    ({ run, removedBy }) => removedBy === null && (runs?.includes(run) ?? true),
  );

export const beginDelivery = ({ query }: Session, run: string, details: Details): Promise<unknown> => {
  const values = [run, details.table, JSON.stringify(details)].map(quoted).join();
  return query(`INSERT INTO perennial_delivery (run, table_name, details) VALUES (${values})`);
};

export const lastKey = async ({ query }: Session, { id }: Delivery): Promise<string | undefined> => {
  const [batch] = await query(
    `SELECT row_keys FROM perennial_delivered_rows WHERE delivery = ${id} ORDER BY first_row DESC LIMIT 1`,
  );
  return batch?.[0]?.split('\n').at(-1);
};

/** Call it in the transaction that inserts the rows, with the rows as they were read back. */
export const recordBatch = async ({ query }: Session, delivery: Delivery, rows: Batch): Promise<void> => {
  const { h64 } = await loadHash();
  const hashes = new DataView(new ArrayBuffer(rows.length * 8));
  for (const [i, row] of rows.entries()) hashes.setBigUint64(i * 8, h64(row));
  const keys = quoted(rows.map((row) => rowKey(delivery, row)).join('\n'));
  await query(
    `INSERT INTO perennial_delivered_rows VALUES (${delivery.id}, ${delivery.rows}, ${keys}, x'${Buffer.from(hashes.buffer).toString('hex')}')`,
  );
  await query(
    `UPDATE perennial_delivery SET row_count = row_count + ${rows.length} WHERE id = ${delivery.id}`,
  );
};

/** One list for each batch. A table without a key has to be scanned, so it gets a single list. */
export async function* listedRows(session: Session, delivery: Delivery): AsyncGenerator<Listed> {
  const { id, rows, keys, table } = delivery;
  const isChanged = await changedKeys(session, delivery);
  let listed: Listed = new Map();
  for (let first = 0; first < rows;) {
    const [batch] = await session.query(
      `SELECT row_keys, HEX(hashes) FROM perennial_delivered_rows WHERE delivery = ${id} AND first_row = ${first}`,
    );
    if (!batch)
      throw new Error(
        `perennial_delivered_rows lacks the rows of ${table} from number ${first}. Restore it from a backup.`,
      );
    const hashes = Buffer.from(batch[1] ?? '', 'hex');
    for (const [i, key] of (batch[0] ?? '').split('\n').entries()) {
      if (!isChanged(key))
        listed.set(key, { hash: hashes.readBigUInt64BE(i * 8), copies: (listed.get(key)?.copies ?? 0) + 1 });
      first += 1;
    }
    if (keys === 0 && first < rows) continue;
    yield listed;
    listed = new Map();
  }
  yield* changedRows(session, delivery);
}

/** With the changes since the first delivery. */
export const countListed = async (session: Session, delivery: Delivery): Promise<number> => {
  if (!delivery.isLive) return delivery.rows;
  let count = 0;
  for await (const { size } of listedRows(session, delivery)) count += size;
  return count;
};
