import type { Scope } from '@perennial/domain/scope/rules';
import type { SearchKind } from '@perennial/domain/search/rules';

export type SearchQuery = {
  /** Any length. Only about the first 160 distinct terms count, so put a title before a description. */
  q: string;
  kind?: SearchKind | undefined;
  limit: number;
  /** Leaves out tickets that are not resolved or closed. */
  solvedOnly?: boolean;
  /** The number of a ticket or article to leave out. */
  exclude?: string;
  /** Leaves out results that match less than this share of the query, from 0 to 1. Rare terms count more. */
  minCoverage?: number;
  /** A ticket's snippet is its answer, if it has one. Default: the passage that matches. */
  snippet?: 'answer';
  /** Also returns the matched words that differ from the query, such as synonyms. */
  matches?: boolean;
};

export type SearchHit = { kind: SearchKind; no: string; title: string; snippet: string; matches?: string[] };

export type ArticleDocument = {
  tenant: string;
  no: string;
  title: string;
  /** Plain text: snippets show it as it is. */
  text: string;
  /** A public article is visible to all of the tenant's customers. */
  visibility: 'internal' | 'public';
};

export interface SearchRepository {
  /** Best first. Only what the scope may read is matched, ranked or quoted. Sees recent writes at once. */
  query(scope: Scope, query: SearchQuery): Promise<SearchHit[]>;
  /** The tenant's active groups of synonyms, folded. */
  synonyms(tenant: string): Promise<string[][]>;
  /** Does one step of indexing for each tenant that needs it. Returns whether more may be waiting. */
  index(): Promise<boolean>;
  /** As `index`, but lets a few recent changes wait. Returns the ms until it has more to do, or Infinity. */
  indexIfDue(): Promise<number>;
  /** Whether the tenant has imported or older tickets that cannot be found yet. */
  isIndexing(tenant: string): Promise<boolean>;
}
