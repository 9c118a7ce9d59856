/**
 * A tenant's index is a list of immutable segments, as in Lucene. A changed document is added to a new segment, which
 * hides its older versions, and small segments are merged. See docs/develop/internals.md#search-index.
 */
import type { SearchKind } from '@perennial/domain/platform/search/rules';
import type { mongo } from 'mongoose';
import type { ArticleDocument } from './port.ts';

/** The version of the terms and the encoding. An index of another version is rebuilt. */
export const layout = 2;
/** Layouts with today's encoding. Their segments answer queries until the rebuild has replaced them. */
export const readableLayouts = [1, layout];

export type SegmentRef = {
  /** Random, so that cached rows stay valid after a restore. */
  id: string;
  /** The `rev` of the index under which it was written. */
  rev: number;
  documents: number;
  bytes: number;
  /** Its postings are in 2^bits rows, by the leading bits of the term's hash. */
  bits: number;
};

export type SearchIndexRow = {
  /** The tenant. */
  _id: string;
  layout: number;
  /** Grows with every lease. A writer commits only if it is still the one that it leased. */
  rev: number;
  leasedUntil: number;
  /** Oldest first. */
  segments: SegmentRef[];
  /** Tickets with a lower number are from before the index and still have to be added; 0 when there are none. */
  backfillBelow: number;
  /** Set after an erasure, until no segment holds an outdated version of any document. */
  purge: boolean;
  /** Set until the rows of segments that are no longer listed have been deleted. */
  untidy: boolean;
};

/** `{tenant}/{segment id}/{bucket}`. Bucket -1 is the segment's table of documents. */
export type SearchSegmentRow = {
  _id: string;
  tenant: string;
  rev: number;
  bucket: number;
  data: Buffer | mongo.Binary;
};

export type DocumentRef = { kind: SearchKind; no: string };

/** `_id` is that of the event or the job. */
export type PendingChange = DocumentRef & {
  _id: string;
  tenant: string;
  /** When it changed, or 0 for an imported ticket, which waits for all other changes. */
  at: number;
  /** Its older versions must be deleted, not only hidden. */
  purge?: true;
};

/** Its state keeps it from the relay. `createdAt` is the change's `at`. */
export type IndexJob = Pick<PendingChange, '_id' | 'tenant' | 'purge'> & {
  kind: 'index';
  state: 'unindexed';
  document: DocumentRef;
  createdAt: number;
};

/** `{tenant}/{no}`. `tickets` are those that it has answered, the newest last. */
export type SearchArticleRow = ArticleDocument & { _id: string; tickets?: string[] };
