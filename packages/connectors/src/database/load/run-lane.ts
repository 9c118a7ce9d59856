import { addRows, noRows } from '@perennial/domain/delivery/migration/accounts/rules';
import type pg from 'pg';
import { bucketsOf } from '../ledger/buckets.ts';
import type { ChunkSizing } from '../ledger/chunk-size.ts';
import { type Claim, claimChunk, releaseClaim, releaseEarlier, renewClaim } from '../ledger/claim.ts';
import { cutChunk } from '../ledger/cut-chunk.ts';
import { Fenced } from '../ledger/settle.ts';
import type { ChunkCount } from '../ports.ts';
import { interruptible } from './interruptible.ts';
import { type LoadChunk, loadChunk } from './load-chunk.ts';

/** Throttles a lane. */
export type LanePace = {
  /** Waits until the next chunk may start and returns its sizing. Undefined: stop for now. */
  next: () => Promise<ChunkSizing | undefined>;
  /** After each chunk. */
  done: (chunk: ChunkCount & { tookMs: number }) => Promise<void>;
};

export type RunLane = Omit<LoadChunk, 'claim' | 'beat' | 'now' | 'buckets'> & {
  run: string;
  /** The table's name in the plan. */
  name: string;
  /** Built with `ownerOf` if the lane can be retried. */
  owner: string;
  /** Its own connection: claims are renewed while the chunk's transaction is open. */
  ledger: pg.Client;
  leaseMs: number;
  /** Maximum number of chunks. Unlimited by default. */
  most?: number;
  /** After each chunk and, with an empty count, while one is read. */
  beat?: (done: ChunkCount) => void;
  /** Unthrottled by default. */
  pace?: LanePace;
};

const unbound: LanePace = { next: async () => ({}), done: async () => undefined };

/** Claims an open chunk, creating the next one if necessary. */
const nextChunk = async (lane: RunLane, aim: ChunkSizing): Promise<Claim | undefined> => {
  for (;;) {
    const claim = await claimChunk(lane.ledger, lane);
    if (claim !== undefined || !(await cutChunk(lane.ledger, lane.source, lane, aim))) return claim;
  }
};

/**
 * Loads a table's chunks until none can be claimed, and returns this lane's totals. A fenced lane stops,
 * since its attempt has probably been abandoned. A chunk that fails or is aborted is released before the
 * error is rethrown.
 */
export const runLane = async (lane: RunLane): Promise<ChunkCount & { chunks: number; fenced: boolean }> => {
  const { ledger, target, leaseMs, signal, most = Infinity, beat = () => undefined, pace = unbound } = lane;
  await releaseEarlier(ledger, lane);
  const buckets = await bucketsOf(ledger, lane.run, lane.name);
  const met = new Set<string>();
  const refusing = new Set<string>();
  let total = noRows;
  let chunks = 0;
  for (;;) {
    signal.throwIfAborted();
    const aim = chunks >= most ? undefined : await pace.next();
    const claim = aim && (await nextChunk(lane, aim));
    if (claim === undefined) return { ...total, chunks, fenced: false };
    const began = performance.now();
    const lost = new AbortController();
    let renewing = Promise.resolve();
    const renewal = setInterval(() => {
      renewing = renewing
        .then(() => renewClaim(ledger, claim, leaseMs))
        .then((held) => {
          if (!held) lost.abort(new Fenced(claim));
        })
        // The chunk itself fails on the same connection loss, or is fenced when it wants to commit.
        .catch(() => undefined);
    }, leaseMs / 3);
    const unwanted = AbortSignal.any([signal, lost.signal]);
    let count: ChunkCount;
    try {
      const load = () =>
        loadChunk({ ...lane, buckets, met, refusing, claim, signal: unwanted, beat: () => beat(noRows) });
      count = await interruptible({ client: target, by: ledger, signal: unwanted }, load);
    } catch (error) {
      if (error instanceof Fenced || lost.signal.aborted) return { ...total, chunks, fenced: true };
      await releaseClaim(ledger, claim).catch(() => undefined);
      throw error;
    } finally {
      clearInterval(renewal);
      await renewing;
    }
    total = addRows(total, count);
    chunks += 1;
    beat(count);
    await pace.done({ ...count, tookMs: performance.now() - began });
  }
};
