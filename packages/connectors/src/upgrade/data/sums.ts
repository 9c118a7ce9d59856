/** Adds up a table's hashes in one scan: in total, by group or by row. */
import type { TableChecksum } from '@perennial/domain/delivery/upgrade/data/schema';
import { modulus, type Query, type RowHashes } from './catalogue.ts';

/** A power of two. */
export const groups = 2_048;

type Sums = { rows: number; written: number; cells: (string | null)[] };

const sum = (value: string): string => `SUM(${value})`;

/** Method 1 does not reduce its sums. */
export const wholeSums = async (
  query: Query,
  { setup, from, written = '0', cells }: RowHashes,
): Promise<Sums> => {
  const [[rows, writes, ...sums] = []] = await query(
    `${setup} SELECT COUNT(*), ${[written, ...cells].map(sum)} FROM ${from}`,
  );
  return { rows: Number(rows), written: Number(writes), cells: sums };
};

/** Each line has the id of a row or group, its row count, a sum of its keys, its written rows, and its cells. */
const linesOf = ({ id, spread, written, cells, from }: RowHashes, by: TableChecksum['listed']): string => {
  if (by === 'rows') return `SELECT ${[id, 1, 0, written ?? 0, ...cells]} FROM ${from}`;
  const sums = [written ? sum(written) : 0, ...cells.map((cell) => `${sum(cell)} % ${modulus}`)];
  if (by === 'groups')
    return `SELECT ${spread} & ${groups - 1}, COUNT(*), ${sum(spread)}, ${sums} FROM ${from} GROUP BY 1`;
  return `SELECT 0, COUNT(*), 0, ${sums} FROM ${from}`;
};

export const firstCell = 4;

/** The result does not depend on `by`. */
export const listedSums = async (
  query: Query,
  hashes: RowHashes,
  by: TableChecksum['listed'],
  onLine: (line: string) => void,
): Promise<Sums> => {
  const counts = { rows: 0, written: 0 };
  const totals = hashes.cells.map(() => 0);
  await query(`${hashes.setup} ${linesOf(hashes, by)}`, (line) => {
    counts.rows += Number(line[1]);
    counts.written += Number(line[3]);
    for (const [i, total] of totals.entries()) totals[i] = (total + Number(line[firstCell + i])) % modulus;
    if (by) onLine(line.join());
  });
  return { ...counts, cells: totals.map((total) => (total === 0 ? null : String(total))) };
};
