/** Finds delivered rows again, by the ledger's list. */
import { loadHash } from '../../checksum/bucket-sums.ts';
import type { Batch, ReadBack } from '../port.ts';
import { type Delivery, type Listed, listedRows } from './ledger.ts';
import { covering, keyOf, selectRows } from './rows.ts';
import type { Session } from './session.ts';

/** `found`: how often each key is in the table, which may be more often than it was delivered. */
export type Present = { listed: Listed; rows: Batch; found: Map<string, number> };

/** The session is free between batches. `filter` follows the condition on the keys. */
export async function* presentRows(
  session: Session,
  delivery: Delivery,
  filter = '',
): AsyncGenerator<Present> {
  for await (const listed of listedRows(session, delivery)) {
    const present: Present = { listed, rows: [], found: new Map() };
    for (const where of covering(delivery, [...listed.keys()]))
      for await (const rows of selectRows(session, delivery, `${where} ${filter}`))
        for (const row of rows) {
          const key = keyOf(delivery, row);
          const entry = listed.get(key);
          if (!entry) continue;
          const copies = (present.found.get(key) ?? 0) + 1;
          present.found.set(key, copies);
          if (copies <= entry.copies) present.rows.push(row);
        }
    yield present;
  }
}

export const countDelivered = async (
  session: Session,
  deliveries: readonly Delivery[],
  condition: string,
): Promise<number> => {
  let count = 0;
  for (const delivery of deliveries)
    for await (const { rows } of presentRows(session, delivery, `AND ${condition}`)) count += rows.length;
  return count;
};

const maxKeys = 3;

/** One result for each table. `verified` deliveries are only counted. `locking` needs a transaction. */
export const readBack = async (
  session: Session,
  deliveries: readonly Delivery[],
  { verified = [], locking = false }: { verified?: readonly Delivery[]; locking?: boolean } = {},
): Promise<ReadBack[]> => {
  const { h64 } = await loadHash();
  const results = new Map<string, ReadBack>();
  for (const delivery of deliveries) {
    const { table } = delivery;
    const result = results.get(table) ?? { table, rows: 0, changed: 0, missing: 0, keys: [] };
    results.set(table, result);
    result.rows += delivery.rows;
    if (verified.includes(delivery)) continue;
    const note = (kind: 'changed' | 'missing', key: string, count: number): void => {
      result[kind] += count;
      if (delivery.keys > 0 && result.keys.length < maxKeys) result.keys.push(key.replaceAll('\t', '/'));
    };
    for await (const { listed, rows, found } of presentRows(
      session,
      delivery,
      locking ? 'LOCK IN SHARE MODE' : '',
    )) {
      for (const row of rows) {
        const key = keyOf(delivery, row);
        if (listed.get(key)?.hash !== h64(row)) note('changed', key, 1);
      }
      for (const [key, { copies }] of listed) {
        const missing = copies - (found.get(key) ?? 0);
        if (missing > 0) note('missing', key, missing);
      }
    }
  }
  return [...results.values()];
};
