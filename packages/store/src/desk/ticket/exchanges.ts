import { exchangeKinds, type Writer, writerOf } from '@perennial/domain/desk/ticket/turn/rules';
import type { EventKind } from '@perennial/domain/platform/notice/rules';
import type { Collections } from '../../core/collections.ts';
import { cachedById } from '../../core/lru-cache.ts';

/** The end of a ticket's public conversation. It holds no text, so an erasure need not reach the cache. */
export type Exchange = { lastWriter: Writer; lastSeq?: number; lastCustomerSeq?: number };

/** Returns the exchanges by ticket number. */
type ReadExchanges = (
  tenant: string,
  tickets: readonly { no: string; seq: number }[],
) => Promise<Map<string, Exchange>>;

type Found = { no: string; seq: number; event: { kind: EventKind; actor: { role: string } } };

const cacheSize = 20_000;

const exchangeOf = (rows: Found[]): Exchange => {
  const last = rows.at(-1);
  return {
    lastWriter: (last && writerOf(last.event)) ?? 'nobody',
    lastSeq: last?.seq,
    lastCustomerSeq: rows.findLast(({ event }) => writerOf(event) === 'customer')?.seq,
  };
};

export const exchangeReader = ({ events }: Collections): ReadExchanges => {
  const cached = cachedById<[string, Exchange]>(cacheSize, async (keys) => {
    const wanted = keys.map((key) => {
      const [tenant = '', no = '', seq] = key.split('/');
      return { key, tenant, no, seq: Number(seq) };
    });
    const found = await events
      .find({
        tenant: wanted[0]?.tenant,
        no: { $in: wanted.map(({ no }) => no) },
        'event.kind': { $in: exchangeKinds },
      })
      .sort({ no: 1, seq: 1 })
      .project<Found>({ _id: 0, no: 1, seq: 1, 'event.kind': 1, 'event.actor.role': 1 })
      .toArray();
    const byTicket = Map.groupBy(found, ({ no }) => no);
    return wanted.map(({ key, no, seq }) => [
      key,
      [no, exchangeOf(byTicket.get(no)?.filter((row) => row.seq <= seq) ?? [])],
    ]);
  });
  return async (tenant, tickets) =>
    new Map((await cached(tickets.map(({ no, seq }) => `${tenant}/${no}/${seq}`))).values());
};
