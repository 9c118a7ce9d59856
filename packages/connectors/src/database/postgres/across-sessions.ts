import type pg from 'pg';

export type Sessions = readonly [pg.Client, ...pg.Client[]];

/** Below this many tables, a second session costs more than it saves. */
export const minTablesInParallel = 100;

/**
 * Gives each session an equal share of the items, and returns the shares' results in order. A session takes about 0.3 ms to
 * open a table, which adds up in a freeze of thousands.
 */
export const acrossSessions = async <Item, Result>(
  sessions: Sessions,
  items: readonly Item[],
  work: (session: pg.Client, share: Item[]) => Promise<Result>,
): Promise<Result[]> => {
  const size = Math.ceil(items.length / sessions.length);
  const running = sessions.map((session, i) => work(session, items.slice(i * size, (i + 1) * size)));
  // All must have ended before an error is reported, or a cleanup could overtake one.
  await Promise.allSettled(running);
  return Promise.all(running);
};
