/**
 * Optimistic concurrency for every record. Each change appends to the record's audit stream in its own transaction, so
 * the head of that stream is the record's version. `route()` sets the precondition, and the store checks it as it appends.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { msg } from '@perennial/messages/message';
import { DomainError } from '../../errors.ts';
import { absentEtag } from './rules.ts';

export type Precondition = {
  tenant: string;
  /** An audit stream, such as `problem/PB-7`. `contract/*` covers every contract that the request writes. */
  record: string;
  /** From If-Match. Undefined for an unconditional request. */
  etags: string[] | undefined;
  /** The ETag that the request has given each record. */
  written: Map<string, string>;
};

/** The ETag of a record whose last audit event is `head`. */
export const etagOf = (head: { hash: string; event: { action: string } } | null): string =>
  head === null || /\.(removed|deleted|templateRemoved)$/.test(head.event.action)
    ? absentEtag
    : `"${head.hash.slice(0, 20)}"`;

/** @throws DomainError `revision.conflict` */
export const requireMatch = (record: string, etags: readonly string[], current: string): void => {
  if (etags.includes(current) || (etags.includes('*') && current !== absentEtag)) return;
  const id = record.slice(record.indexOf('/') + 1);
  throw new DomainError(
    'revision.conflict',
    etags.includes(absentEtag) ? msg('record.exists', { id }) : msg('revision.conflict', { no: id }),
  );
};

const storage = new AsyncLocalStorage<{ active?: Precondition }>();

export const withPrecondition = async <T>(precondition: Precondition, run: () => Promise<T>): Promise<T> => {
  const context: { active?: Precondition } = { active: precondition };
  try {
    return await storage.run(context, run);
  } finally {
    // A timer or queue that the request started keeps its context.
    context.active = undefined;
  }
};

/** The running request's precondition, if it covers this stream. */
export const preconditionOn = ({
  tenant,
  stream,
}: {
  tenant: string;
  stream: string;
}): Precondition | undefined => {
  const active = storage.getStore()?.active;
  if (active?.tenant !== tenant) return undefined;
  const { record } = active;
  return record === stream || (record.endsWith('/*') && stream.startsWith(record.slice(0, -1)))
    ? active
    : undefined;
};
