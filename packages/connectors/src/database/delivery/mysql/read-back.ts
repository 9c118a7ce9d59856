/** Finds delivered rows again, by the ledger's list. */

import { loadHash } from '../../checksum/bucket-sums.ts';
import type { Batch, ReadBack } from '../port.ts';
import type { Listed } from './changed-rows.ts';
import { type Delivery, listedRows } from './ledger.ts';
import { covering, exactly, normalKey, rowKey, selectRows } from './rows.ts';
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
    const isScattered = listed.values().next().value?.changedBy !== undefined;
    for (const where of (isScattered ? exactly : covering)(delivery, [...listed.keys()]))
      for await (const rows of selectRows(session, delivery, `${where} ${filter}`))
        for (const row of rows) {
          const key = rowKey(delivery, row);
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

type Options = {
  /** These deliveries are only counted. */
  verified?: readonly Delivery[];
  /** Needs a transaction. */
  locking?: boolean;
  /** By table, the keys that users are known to have written. */
  logged?: ReadonlyMap<string, readonly string[]>;
};

/** One result for each table. */
export const readBack = async (
  session: Session,
  deliveries: readonly Delivery[],
  { verified = [], locking = false, logged }: Options = {},
): Promise<ReadBack[]> => {
  const { h64 } = await loadHash();
  const results = new Map<string, ReadBack>();
  for (const delivery of deliveries) {
    const { table } = delivery;
    const result = results.get(table) ?? { table, rows: 0, changed: 0, missing: 0, keys: [] };
    results.set(table, result);
    if (verified.includes(delivery)) {
      result.rows += delivery.rows;
      continue;
    }
    const normal = normalKey(delivery);
    const isLogged = new Set(logged?.get(table)?.map(normal));
    const note = (kind: 'changed' | 'missing', key: string, count: number): void => {
      if (isLogged.has(normal(key))) return;
      result[kind] += count;
      if (delivery.keys > 0 && result.keys.length < maxKeys) result.keys.push(key.replaceAll('\t', '/'));
    };
    for await (const { listed, rows, found } of presentRows(
      session,
      delivery,
      locking ? 'LOCK IN SHARE MODE' : '',
    )) {
      for (const row of rows) {
        const key = rowKey(delivery, row);
        if (listed.get(key)?.hash !== h64(row)) note('changed', key, 1);
      }
      for (const [key, { copies }] of listed) {
        result.rows += copies;
        const missing = copies - (found.get(key) ?? 0);
        if (missing > 0) note('missing', key, missing);
      }
    }
  }
  return [...results.values()];
};

/** The rows that are as the migration wrote them. */
export async function* untouchedRows(session: Session, delivery: Delivery): AsyncGenerator<Batch> {
  const { h64 } = await loadHash();
  for await (const { listed, rows } of presentRows(session, delivery))
    yield rows.filter((row) => {
      const entry = listed.get(rowKey(delivery, row));
      return entry?.changedBy !== 'user' && entry?.hash === h64(row);
    });
}
