/**
 * A change position orders a tenant's changes: epoch ms times 4096, plus a counter that makes ties rare. To avoid
 * skipping uncommitted writes, readers stay `settleMs` behind and slower writers restamp their rows.
 */
const fine = 4096;
export const settleMs = 200;

/** Each process starts elsewhere. Caches take a position for a version, so one process must not repeat it. */
let counter = Math.floor(Math.random() * fine);

export const positionAt = (now: number): number => {
  counter = (counter + 1) % fine;
  return now * fine + counter;
};

/** The highest position a reader may show at `now`. */
export const settled = (now: number): number => (now - settleMs) * fine;
const msOf = (position: number): number => Math.floor(position / fine);

/**
 * Restamps after a commit if readers may have passed `position`. Restamping may be slow too, so each further attempt
 * is post-dated by twice the previous one's duration.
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
