/** Jira Cloud names a comment's author by account ID. Column pairs such as Reporter and Reporter Id give the names. */
import { positionFinder } from '@perennial/tabular/columns';
import type { TableFile } from '@perennial/tabular/stream/table-file';
import type { Columns } from './column-map.ts';

export type Account = { name: string; side?: 'staff' | 'customer' | undefined };

type Pair = { name: number; id: number };

/** The nth of several Watchers columns goes with the nth Watchers Id. */
export const accountColumns = (header: readonly string[]): Pair[] => {
  const positionsOf = positionFinder(header);
  return header.flatMap((heading, name) => {
    const id = positionsOf(`${heading} Id`)[positionsOf(heading).indexOf(name)];
    return id === undefined ? [] : { name, id };
  });
};

/** Reads the whole file. Any issue's assignee is staff; other reporters and request participants are customers. */
export const readAccounts = async (
  table: TableFile,
  pairs: Pair[],
  columns: Columns,
): Promise<Map<string, Account>> => {
  const accounts = new Map<string, Account>();
  if (pairs.length === 0) return accounts;
  for await (const { cells, fault } of table.rows())
    for (const pair of fault ? [] : pairs) {
      const [id, name] = [cells[pair.id], cells[pair.name]];
      if (!id || !name) continue;
      // Copied, because a slice would keep its piece of the file in memory.
      const account: Account = accounts.get(id) ?? structuredClone({ name });
      if (!accounts.has(id)) accounts.set(structuredClone(id), account);
      const isParticipant = /request participants|请求参与/i.test(table.header.headings[pair.name] ?? '');
      if (columns.assignee.includes(pair.name)) account.side = 'staff';
      else if (columns.requester.includes(pair.name) || isParticipant) account.side ??= 'customer';
    }
  return accounts;
};
