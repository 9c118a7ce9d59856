/** A vendor's synonyms and names. They extend the query, so a change needs no new index. */

import { builtInRows } from '@perennial/domain/customers/register/built-in';
import { synonymRow } from '@perennial/domain/customers/register/schema';
import type { Alternative } from '@perennial/domain/platform/search/query';
import { simplify } from '@perennial/domain/platform/search/simplify';
import { foldTerm } from '@perennial/domain/platform/search/synonyms';
import type { Collections } from '../../core/collections.ts';
import { cached } from '../reference/cache.ts';

const maxSynonymRows = 2_000;
const maxNames = 20_000;
const namesCacheMs = 5_000;
/** A query with more Latin words is a sentence, and is not read as pinyin. */
const maxPinyinWords = 3;

/** The active groups, folded. */
export const readSynonyms = (rows: Collections, tenant: string): Promise<string[][]> =>
  cached(rows, tenant, 'synonym-groups', async () => {
    const stored = await rows.registers
      .find({ tenant, register: 'synonyms' })
      .sort({ id: 1 })
      .limit(maxSynonymRows)
      .toArray();
    const all = [...builtInRows('synonyms'), ...stored.map(({ row }) => synonymRow.parse(row))];
    const byId = new Map(all.map((row) => [row.id, row]));
    return [...byId.values()].filter(({ active }) => active).map(({ terms }) => terms.map(foldTerm));
  });

const readNames = async (rows: Collections, tenant: string): Promise<string[]> => {
  const found: unknown[][] = await Promise.all([
    rows.tickets.distinct('record.requester.name', { tenant }),
    rows.registers.distinct('row.name', { tenant, register: { $in: ['people', 'customers', 'sites'] } }),
    rows.registers.distinct('row.nameZh', { tenant, register: 'modules' }),
    rows.archive.distinct('record.requester.name', { tenant }),
  ]);
  return [...new Set(found.flat())]
    .map(String)
    .filter((name) => /\p{sc=Han}/u.test(name))
    .slice(0, maxNames)
    .map(simplify);
};

/** Returns a function that finds the Chinese names that a query spells in pinyin. */
export const nameFinder = (rows: Collections): ((tenant: string, q: string) => Promise<Alternative[]>) => {
  const cache = new Map<string, { names: string[]; until: number }>();
  return async (tenant, q) => {
    const words = foldTerm(q).match(/(?<![\w-])[a-zü]+(?![\wü]|-\d)/g) ?? [];
    if (words.length === 0 || words.length > maxPinyinWords) return [];
    for (const [key, { until }] of cache) if (until < Date.now()) cache.delete(key);
    const cached = cache.get(tenant) ?? {
      names: await readNames(rows, tenant),
      until: Date.now() + namesCacheMs,
    };
    cache.set(tenant, cached);
    if (cached.names.length === 0) return [];
    const { pinyinMatcher } = await import('@perennial/domain/platform/search/pinyin');
    // The surname may come last.
    const spellings = new Set([
      words.join(' '),
      words.toReversed().join(' '),
      ...words.filter(({ length }) => length > 4),
    ]);
    return [...spellings].flatMap((typed) => {
      const names = new Set(cached.names.map(pinyinMatcher(typed)).filter((name) => name !== undefined));
      return [...names].map((other) => ({ typed, other }));
    });
  };
};
