/**
 * Where a change stands among the changes of a tenant: milliseconds times 4096, plus a random rest, so that two
 * changes of one millisecond rarely tie. A reader must not pass a change that is being written: it stays
 * `settleMs` behind, and a writer that took longer stamps its row anew.
 */
const fine = 4096;
export const settleMs = 200;

export const positionAt = (now: number): number => now * fine + Math.floor(Math.random() * fine);
/** The highest position a reader may show at `now`. */
export const settled = (now: number): number => (now - settleMs) * fine;
const msOf = (position: number): number => Math.floor(position / fine);

/**
 * After a commit: where a reader may have passed `position` meanwhile, `stamp` writes another. That may be as slow as the
 * commit was, so each further one is dated ahead by twice what the last took, until one is there in time.
 */
export const keepAhead = async (
  position: number,
  now: () => number,
  stamp: (position: number) => Promise<unknown>,
): Promise<void> => {
  let stampedAt = msOf(position);
  let leadMs = 0;
  while (now() - stampedAt > settleMs / 2) {
    const began = now();
    stampedAt = began + leadMs;
    await stamp(positionAt(stampedAt));
    leadMs = 2 * (now() - began);
  }
};
