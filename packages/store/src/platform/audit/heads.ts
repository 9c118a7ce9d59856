/**
 * A stream's head is its last row. No separate pointer is needed: `_id` rejects a duplicate seq, so a stale head
 * cannot fork the chain.
 */
import type { AuditEvent } from '@perennial/domain/platform/audit/rules';
import type { Collections } from '../../core/collections.ts';
import type { Session } from '../../core/transaction.ts';

export type Stream = Pick<AuditEvent, 'tenant' | 'stream'>;
export type Head = { seq: number; hash: string };

/** By `headId`; none for a stream that has not begun. */
export type Heads = Map<string, Head>;

export const headId = ({ tenant, stream }: Stream): string => `${tenant}/${stream}`;

/** Longer streams are read from their last known head. */
const long = 64;
const maxCachedHeads = 10_000;

/** Last known seq of long streams. Only a hint for where to start reading. */
const seenIn = new WeakMap<Collections['audit'], Map<string, number>>();

const seenOf = (audit: Collections['audit']): Map<string, number> => {
  const seen = seenIn.get(audit) ?? new Map<string, number>();
  seenIn.set(audit, seen);
  return seen;
};

const keep = (seen: Map<string, number>, id: string, seq: number): void => {
  seen.delete(id);
  seen.set(id, seq);
  const [oldest] = seen.keys();
  if (seen.size > maxCachedHeads && oldest !== undefined) seen.delete(oldest);
};

type Read = { tenant: string; stream: string; seq: number; hash: string };
const fields = { _id: 0, tenant: 1, stream: 1, seq: 1, hash: 1 } as const;

export const readHeads = async (
  { audit }: Collections,
  session: Session,
  streams: readonly Stream[],
): Promise<Heads> => {
  const heads: Heads = new Map();
  const seen = seenOf(audit);
  const read = async (filter: object): Promise<void> => {
    for (const row of await audit.find(filter, { session }).project<Read>(fields).toArray()) {
      const id = headId(row);
      if (row.seq > (heads.get(id)?.seq ?? 0)) heads.set(id, { seq: row.seq, hash: row.hash });
    }
  };
  const wanted = new Map(
    streams.map(({ tenant, stream }) => [headId({ tenant, stream }), { tenant, stream }]),
  );
  for (const [id, { tenant, stream }] of wanted) {
    const seq = seen.get(id);
    if (seq !== undefined) await read({ tenant, stream, seq: { $gte: seq } });
  }
  // Streams with no hint, or one invalidated by an aborted transaction or a restore.
  const rest = [...wanted].flatMap(([id, stream]) => (heads.has(id) ? [] : [stream]));
  for (const tenant of new Set(rest.map((s) => s.tenant))) {
    const names = rest.flatMap((s) => (s.tenant === tenant ? [s.stream] : []));
    await read({ tenant, stream: names.length === 1 ? names[0] : { $in: names } });
  }
  for (const [id, { seq }] of heads) if (seq > long) keep(seen, id, seq);
  return heads;
};
