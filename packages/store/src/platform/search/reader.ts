/** Which documents a query may find. */
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import type { Owner } from '@perennial/domain/platform/access/policy';
import type { Scope } from '@perennial/domain/scope/rules';
import { reach } from '../../core/reach.ts';
import type { Access } from './documents.ts';
import type { SearchQuery } from './port.ts';
import type { Table } from './table.ts';

/** Plain data, and everything that decides visibility: it is the key of the cache below. */
export type Reader = Pick<Scope, 'period'> & {
  tickets: Owner | undefined;
  articles: Owner | undefined;
  solvedOnly: boolean;
  publicOnly: boolean;
};

export const readerOf = (scope: Scope, { kind, solvedOnly = false }: SearchQuery): Reader => ({
  tickets: kind === 'article' ? undefined : reach(scope, 'ticket.read'),
  articles: kind === 'ticket' ? undefined : reach(scope, 'article.read'),
  solvedOnly,
  publicOnly: scope.customer !== undefined,
  ...(scope.period && { period: scope.period }),
});

export const admits = (
  reader: Reader,
  state: Access['state'] | undefined,
  customer: string | undefined,
  openedAt: number,
): boolean => {
  const { tickets, articles } = reader;
  if (state === 'solved' || (state === 'open' && !reader.solvedOnly))
    return (
      tickets !== undefined &&
      (tickets.customer === undefined || tickets.customer === customer) &&
      isWithinPeriod(reader, openedAt)
    );
  return (
    articles !== undefined &&
    (state === 'public' || (state === 'internal' && articles.customer === undefined))
  );
};

const cachedReaders = 8;
const cache = new WeakMap<Table, Map<string, Int32Array>>();

/** Each document's length for the reader; 0 if it is at a `hidden` position or may not be found. Do not change the result. */
export const visibleLengths = (table: Table, hidden: readonly number[], reader: Reader): Int32Array => {
  const known = cache.get(table) ?? new Map<string, Int32Array>();
  cache.set(table, known);
  const key = JSON.stringify([reader, hidden]);
  let lengths = known.get(key);
  if (!lengths) {
    const { states, customers, openedAt } = table;
    const all = reader.publicOnly ? table.publicLengths : table.lengths;
    lengths = new Int32Array(all.length);
    for (let i = 0; i < all.length; i += 1)
      if (admits(reader, states[i], customers[i], openedAt[i] ?? 0)) lengths[i] = all[i] ?? 0;
    for (const position of hidden) lengths[position] = 0;
  }
  known.delete(key);
  known.set(key, lengths);
  for (const oldest of [...known.keys()].slice(0, -cachedReaders)) known.delete(oldest);
  return lengths;
};
