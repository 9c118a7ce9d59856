import type { SearchKind } from '@perennial/domain/platform/search/rules';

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
