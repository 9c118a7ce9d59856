import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { openStates } from '@perennial/domain/desk/ticket/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';
import type { TicketFilter } from '@perennial/store/desk/ticket/port';

/** Open tickets a board looks at; beyond it the board says that it is not complete. */
export const boardLimit = 5_000;

const pageSize = 1_000;

/** All open tickets within the scope and filter, page by page, up to `most`. */
export const loadOpen = async (
  tickets: Store['tickets'],
  scope: Scope,
  filter: Omit<TicketFilter, 'limit' | 'cursor' | 'state'>,
  most = boardLimit,
): Promise<{ records: TicketRecord[]; complete: boolean }> => {
  const records: TicketRecord[] = [];
  let cursor: string | undefined;
  do {
    const page = await tickets.list(scope, {
      ...filter,
      state: openStates,
      limit: Math.min(pageSize, most - records.length),
      ...(cursor === undefined ? {} : { cursor }),
    });
    records.push(...page.items);
    cursor = page.nextCursor;
  } while (cursor !== undefined && records.length < most);
  return { records, complete: cursor === undefined };
};
