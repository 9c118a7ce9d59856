/**
 * After the flip: what the new system writes is carried back into the old one, so that going back loses nothing. The same
 * way as there: a change names a row, the row is read as it is now, mapped back and written by its key.
 */
import type { Change, ChangeSource } from '../ports.ts';
import type { BackTable, FollowedTable, Touched } from './back-table.ts';
import { type CarryRows, carryRows } from './carry-rows.ts';
import { listLaterWrites, noteWrites } from './later-writes.ts';
import { emptiedRows, touchedBy } from './touched.ts';

export type Following = {
  changes: ChangeSource;
  signal: AbortSignal;
  /** Changes of one transaction of the old system; 500 unless given. */
  limit?: number;
  beat?: (progress: { changes: number; lagMs?: number }) => void;
};

export type CarryBack = CarryRows &
  Following & {
    /** Parents before what refers to them. */
    tables: readonly BackTable[];
    /** Tables whose later writes are only listed. */
    listed: readonly FollowedTable[];
  };

/** Hands on everything that was committed when it was called, each piece before it is confirmed. Answers the changes told. */
const followTo = async (
  { changes, signal, limit = 500, beat }: Following,
  apply: (items: readonly Change[]) => Promise<void>,
): Promise<number> => {
  const mark = await changes.barrier();
  let told = 0;
  do {
    signal.throwIfAborted();
    const { items, cursor, ...lag } = await changes.changes(limit);
    await apply(items);
    await changes.confirm(cursor);
    told += items.length;
    beat?.({ changes: told, ...lag });
  } while (!(await changes.passed(mark)));
  return told;
};

const isEmptied =
  ({ main, splits }: FollowedTable) =>
  ({ op, table }: Change): boolean =>
    op === 'truncate' && (table === main.table || splits.some((split) => split.table === table));

/** Notes the writes of a table that nobody carries back; the empty key stands for one that was emptied at once. */
const listWrites = async (
  { ledger, run }: Pick<CarryBack, 'ledger' | 'run'>,
  table: FollowedTable,
  changes: readonly Change[],
): Promise<void> => {
  const rows = touchedBy(table, changes);
  const all = changes.some(isEmptied(table)) ? [{ key: [], noted: [] }, ...rows] : rows;
  await noteWrites(
    ledger,
    { run, name: table.name },
    all.map(({ key, noted }) => ({ key, state: 'listed', reasons: [], places: noted })),
  );
};

/** Where nothing is carried back at all: every write is named, so that none is lost unseen. */
export const listBack = (
  job: Following & Pick<CarryBack, 'ledger' | 'run'> & { tables: readonly FollowedTable[] },
): Promise<number> =>
  followTo(job, async (items) => {
    for (const table of job.tables) await listWrites(job, table, items);
  });

const apply = async (job: CarryBack, changes: readonly Change[]): Promise<void> => {
  for (const table of job.listed) await listWrites(job, table, changes);
  await carryRows(
    job,
    job.tables.map((table) => ({ table, rows: touchedBy(table, changes) })),
  );
  for (const table of job.tables)
    if (changes.some(isEmptied(table)))
      for await (const rows of emptiedRows(table, job.source, job.signal))
        await carryRows(job, [{ table, rows }]);
};

/** Rows tried again in one transaction. */
const most = 1_000;

/** Answers how many are still held. */
const retryHeld = async (job: CarryBack): Promise<number> => {
  let held = 0;
  for (const table of job.tables) {
    const page = { run: job.run, name: table.name, state: 'held', limit: most } as const;
    for (let rows = await listLaterWrites(job.ledger, page); rows.length > 0; ) {
      const again: Touched[] = rows.map(({ key, places }) => ({ key, noted: places }));
      held += await carryRows(job, [{ table, rows: again }]);
      const last = rows.at(-1);
      rows = last === undefined ? [] : await listLaterWrites(job.ledger, { ...page, after: last });
    }
  }
  return held;
};

/**
 * Carries everything back that was committed in the new system when it was called, and tries once more what the old one
 * refused. Answers the changes told; `listLaterWrites` says what became of each row. May be ended anywhere and called again.
 */
export const carryBack = async (job: CarryBack): Promise<number> => {
  const told = await followTo(job, (items) => apply(job, items));
  const held = { run: job.run, state: 'held', limit: 1 } as const;
  for (let before = Number.POSITIVE_INFINITY; (await listLaterWrites(job.ledger, held)).length > 0; ) {
    for (const table of job.tables) await table.refresh?.();
    const again = await retryHeld(job);
    if (again >= before) break;
    before = again;
  }
  return told;
};
