/** Searches that found nothing. They show which articles are missing. */
import { randomUUID } from 'node:crypto';
import type { Scope } from '@perennial/domain/scope/rules';
import { oneLine } from '@perennial/domain/text/rules';
import type { StoreContext } from '../../core/context.ts';

export const missDays = 90;
const typingMs = 30_000;

export type SearchMiss = { query: string; count: number; byCustomers: number; lastAt: number };

export const searchMissRepository = ({ rows, now }: StoreContext) => ({
  async record({ tenant, customer, actor: { id: by } }: Scope, typed: string): Promise<void> {
    const query = oneLine(typed.normalize('NFKC').toLowerCase(), 200);
    const at = now();
    // The console searches while the user types, so a query replaces the one that it continues.
    const recent = await rows.searchMisses.find({ tenant, by, at: { $gt: at - typingMs } }).toArray();
    if (recent.some((miss) => miss.query.startsWith(query))) return;
    const _id = recent.find((miss) => query.startsWith(miss.query))?._id ?? `${tenant}/${randomUUID()}`;
    const row = {
      tenant,
      by,
      query,
      fromCustomer: customer !== undefined,
      at,
      expiresAt: new Date(Date.now() + missDays * 86_400_000),
    };
    await rows.searchMisses.replaceOne({ _id }, row, { upsert: true });
  },
  /** The most frequent first. */
  list: ({ tenant }: Scope, limit: number): Promise<SearchMiss[]> =>
    rows.searchMisses
      .aggregate<SearchMiss>([
        { $match: { tenant } },
        {
          $group: {
            _id: '$query',
            count: { $sum: 1 },
            byCustomers: { $sum: { $toInt: '$fromCustomer' } },
            lastAt: { $max: '$at' },
          },
        },
        { $sort: { count: -1, lastAt: -1, _id: 1 } },
        { $limit: limit },
        { $set: { query: '$_id' } },
      ])
      .toArray(),
});
