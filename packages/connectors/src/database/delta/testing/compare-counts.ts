import { totalsOf } from '../../ledger/totals.ts';
import type { SourcePort } from '../../ports.ts';
import type { OpenDelta } from '../open-delta.ts';

export type CountedTable = { name: string; source: bigint; read: bigint };

/**
 * Returns the tables whose ledger count differs from the source's. After the freeze and the final sync there
 * must be none. Detects what capture misses: uncaptured deletes, and two rows that now map to one target key.
 */
export const compareCounts = async (
  { target, tables }: OpenDelta,
  source: SourcePort,
): Promise<CountedTable[]> => {
  const counted: CountedTable[] = [];
  for (const { hold, spec } of tables) {
    const totals = (await totalsOf(target, hold.run, [hold.name]))[0];
    counted.push({ name: hold.name, source: await source.count(spec), read: totals?.read ?? 0n });
  }
  return counted.filter((table) => table.source !== table.read);
};
