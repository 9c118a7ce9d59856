import {
  type Clause,
  clausesOf,
  isQuestion,
  withAlternatives,
} from '@perennial/domain/platform/search/query';
import { simplify } from '@perennial/domain/platform/search/simplify';
import { excerpt, type Matcher, matcherOf } from '@perennial/domain/platform/search/snippet';
import { synonymsIn } from '@perennial/domain/platform/search/synonyms';
import type { Scope } from '@perennial/domain/scope/rules';
import retry from 'p-retry';
import type { Collections } from '../../core/collections.ts';
import { hiddenFrom } from '../../desk/ticket/readers.ts';
import { documentKey, readDocuments, refOf } from './documents.ts';
import { pendingChanges } from './pending.ts';
import type { SearchHit, SearchQuery } from './port.ts';
import { bucketOf, hashOf } from './postings.ts';
import { type Ranking, rank, type Searched } from './rank.ts';
import { admits, type Reader, readerOf, visibleLengths } from './reader.ts';
import { readableLayouts } from './row.ts';
import { bucketId, SegmentGone, type SegmentRows } from './segments.ts';
import { invert, outdatedIn, positionIn } from './table.ts';
import { nameFinder, readSynonyms } from './vocabulary.ts';

/** A query itself tokenises this many of the newest changes that the indexer has not reached, up to that many characters. */
const maxUnindexed = 50;
const maxUnindexedLength = 200_000;
/** Candidates are verified against their text this many times at most, in case some fail. */
const maxRounds = 3;

const otherMatches = (matcher: Matcher, q: string, text: string): string[] => {
  const found = new Set(matcher.ranges(text).map(({ from, to }) => text.slice(from, to)));
  return [...found].filter((match) => !q.toLowerCase().includes(match.toLowerCase()));
};

/** Best first. Only what the scope may read is matched, ranked or quoted. Sees recent writes at once. */
export const searchQuery = (rows: Collections, stored: SegmentRows) => {
  const namesIn = nameFinder(rows);
  const rankIndex = async (
    scope: Scope,
    query: SearchQuery,
    clauses: Clause[],
    reader: Reader,
    unreadable: ReadonlySet<string>,
  ): Promise<Ranking> => {
    const { tenant } = scope;
    // Read first: a change that is indexed meanwhile is in the segments.
    const queued = await pendingChanges(rows, maxUnindexed, { tenant, withImports: false });
    const [index, changed] = await Promise.all([
      rows.searchIndexes.findOne({ _id: tenant, layout: { $in: readableLayouts } }),
      readDocuments(rows, tenant, queued, maxUnindexedLength),
    ]);
    const segments = index?.segments ?? [];
    const hashes = clauses.flatMap(({ terms }) => terms.map(hashOf));
    const unindexed = invert(changed, new Set(hashes));
    const tables = [...(await stored.tables(tenant, segments)), unindexed.table];
    const outdated = outdatedIn(tables);
    const { exclude } = query;
    const excluded = [...unreadable].map((no) => documentKey({ kind: 'ticket', no }));
    if (exclude !== undefined)
      excluded.push(
        documentKey({ kind: 'ticket', no: exclude }),
        documentKey({ kind: 'article', no: exclude }),
      );
    const visible = tables
      .map((table, i) => {
        const hidden = [...(outdated[i] ?? []), ...excluded.flatMap((key) => positionIn(table, key) ?? [])];
        return { table, segment: segments[i], lengths: visibleLengths(table, hidden, reader) };
      })
      .filter(({ lengths }) => lengths.some((length) => length > 0));
    const buckets = await stored.cached(
      visible.flatMap(({ segment }) =>
        segment ? hashes.map((hash) => bucketId(tenant, segment, bucketOf(hash, segment.bits))) : [],
      ),
    );
    const [inMemory = Buffer.alloc(0)] = unindexed.buckets;
    const searched = visible.map(
      ({ table, segment, lengths }): Searched => ({
        table,
        lengths,
        bucket: (hash) =>
          (segment && buckets.get(bucketId(tenant, segment, bucketOf(hash, segment.bits)))) ?? inMemory,
      }),
    );
    return rank(searched, clauses, {
      publicOnly: reader.publicOnly,
      isQuestion: isQuestion(query.q),
      limit: query.limit * maxRounds,
      minCoverage: query.minCoverage ?? 0,
    });
  };

  const rankCurrent = (...args: Parameters<typeof rankIndex>): Promise<Ranking> =>
    retry(() => rankIndex(...args), {
      retries: 4,
      minTimeout: 0,
      shouldRetry: ({ error }) => error instanceof SegmentGone,
    });

  return async (scope: Scope, given: SearchQuery): Promise<SearchHit[]> => {
    const query = { ...given, q: simplify(given.q) };
    const [groups, names] = await Promise.all([
      readSynonyms(rows, scope.tenant),
      namesIn(scope.tenant, query.q),
    ]);
    const clauses = withAlternatives(clausesOf(query.q), [...synonymsIn(query.q, groups), ...names]);
    if (clauses.length === 0) return [];
    const reader = readerOf(scope, query);
    const unreadable = reader.tickets ? await hiddenFrom(rows, scope) : new Set<string>();
    const { keys, weights } = await rankCurrent(scope, query, clauses, reader, unreadable);
    const matcher = matcherOf(clauses, weights, simplify);
    const asks = isQuestion(query.q);
    const hits: SearchHit[] = [];
    for (let from = 0; from < keys.length && hits.length < query.limit; from += query.limit) {
      // The index may lag, so access and the match are checked again on the document itself.
      for (const document of await readDocuments(
        rows,
        scope.tenant,
        keys.slice(from, from + query.limit).map(refOf),
      )) {
        const {
          kind,
          no,
          title,
          numbers,
          passages,
          state,
          customer,
          openedAt,
          answer,
          learned = [],
        } = document;
        const texts = passages
          .filter(({ internal }) => !internal || scope.customer === undefined)
          .map(({ text }) => text);
        const isMatch = [title, ...numbers, ...texts, ...learned].some((text) => matcher.test(text, asks));
        if (!admits(reader, state, customer, openedAt) || !isMatch) continue;
        const snippet =
          query.snippet === 'answer' && answer
            ? excerpt(answer, 0, 0)
            : matcher.snippet([...(texts.length > 0 ? texts : ['']), ...numbers.slice(1)]);
        const matches = query.matches ? otherMatches(matcher, given.q, `${title}\n${snippet}`) : [];
        hits.push({ kind, no, title, snippet, ...(matches.length > 0 && { matches }) });
      }
    }
    return hits.slice(0, query.limit);
  };
};
