/**
 * Caches each ticket's last write, so that the next flush needs no read. A stale entry makes the write fail: newer
 * events collide on their ids, and a missing row is not matched.
 */
import type { TicketFlush } from './port.ts';

/** The row's revision and the head of its audit stream. */
export type LastWrite = { rev: number; seq: number; hash: string };

export type FlushCache = {
  /** Evicts the entry, and returns it if this flush directly follows it. */
  take: (flush: TicketFlush) => LastWrite | undefined;
  keep: (workflowId: string, left: LastWrite) => void;
};

export const flushCache = (maxEntries = 10_000): FlushCache => {
  const kept = new Map<string, LastWrite>();
  return {
    take: ({ workflowId, record, events }) => {
      const left = kept.get(workflowId);
      kept.delete(workflowId);
      return left && events[0]?.seq === left.seq + 1 && record.rev > left.rev ? left : undefined;
    },
    keep: (workflowId, { rev, seq, hash }) => {
      kept.delete(workflowId);
      kept.set(workflowId, { rev, seq, hash });
      const [oldest] = kept.keys();
      if (kept.size > maxEntries && oldest !== undefined) kept.delete(oldest);
    },
  };
};
