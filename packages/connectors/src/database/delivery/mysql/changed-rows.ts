/** The ledger's lists are never rewritten. A row that has changed since its delivery has an entry here, which takes precedence. */
import { loadHash } from '../../checksum/bucket-sums.ts';
import { inBatches } from '../batches.ts';
import { type Layout, normalKey } from './rows.ts';
import type { Session } from './session.ts';
import { quoted } from './values.ts';

/** `row` is in the layout of the delivery, and is absent if it was deleted. */
export type ChangedRow = { key: string; row?: string | undefined };

/** By key. Only a table without a key has a row more than once. */
export type Listed = Map<string, { hash: bigint; copies: number; changedBy?: 'migration' | 'user' }>;

type Delivery = Layout & { id: number; firstOfTable: number; isLive?: true | undefined };

const pageSize = 5_000;

export const recordChanged = async (
  { query }: Session,
  delivery: Delivery,
  changed: readonly ChangedRow[],
  by: 'migration' | 'user',
): Promise<void> => {
  const [{ h64 }, normal] = [await loadHash(), normalKey(delivery)];
  const values = changed.map(({ key, row }) => {
    const state = row === undefined ? 'NULL, NULL' : `${delivery.id}, ${h64(row)}`;
    return `(${delivery.firstOfTable}, ${h64(normal(key))}, ${quoted(key)}, ${state}, ${by === 'user'})`;
  });
  for await (const some of inBatches([values]))
    await query(`REPLACE INTO perennial_changed_rows VALUES ${some.join()}`);
};

async function* entries({ query }: Session, { firstOfTable }: Delivery, columns: string, condition = 'TRUE') {
  for (let after = 'TRUE'; ;) {
    const page = await query(
      `SELECT key_hash${columns} FROM perennial_changed_rows
       WHERE first_delivery = ${firstOfTable} AND ${condition} AND ${after} ORDER BY key_hash LIMIT ${pageSize}`,
    );
    if (page.length === 0) return;
    yield page;
    after = `key_hash > ${page.at(-1)?.[0]}`;
  }
}

/** Returns a test of whether a key has an entry. It holds eight bytes for each. */
export const changedKeys = async (
  session: Session,
  delivery: Delivery,
): Promise<(key: string) => boolean> => {
  const pages: BigUint64Array[] = [];
  if (delivery.isLive)
    for await (const page of entries(session, delivery, ''))
      pages.push(BigUint64Array.from(page, ([hash]) => BigInt(hash ?? 0)));
  if (pages.length === 0) return () => false;
  const [{ h64 }, normal] = [await loadHash(), normalKey(delivery)];
  const at = (index: number): bigint | undefined => pages[Math.floor(index / pageSize)]?.[index % pageSize];
  return (key) => {
    const hash = h64(normal(key));
    let [low, high] = [0, pages.length * pageSize];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((at(middle) ?? hash) < hash) low = middle + 1;
      else high = middle;
    }
    return at(low) === hash;
  };
};

/** The entries of rows that exist, in no order of their keys. */
export async function* changedRows(session: Session, delivery: Delivery): AsyncGenerator<Listed> {
  if (!delivery.isLive) return;
  for await (const page of entries(
    session,
    delivery,
    ', row_key, row_hash, by_user',
    `delivery = ${delivery.id}`,
  ))
    yield new Map(
      page.map(([, key, hash, byUser]) => [
        key ?? '',
        { hash: BigInt(hash ?? 0), copies: 1, changedBy: byUser === '1' ? 'user' : 'migration' },
      ]),
    );
}
