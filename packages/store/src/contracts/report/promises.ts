/** Promises of the tickets opened in a period, of open ones from their rows and of archived ones from their index. */

import type { ClockFigure, PromiseCount } from '@perennial/domain/contracts/attainment/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { ticketNo } from '../../desk/ticket/number.ts';
import { staffOnlyTickets } from '../../desk/ticket/readers.ts';
import { reportedModule, type TicketRow } from '../../desk/ticket/row.ts';
import {
  equal,
  isWithin,
  meets,
  type Opened,
  placesOf,
  type Test,
} from '../../platform/archive-index/find.ts';
import { readPromises } from '../../platform/archive-index/promises.ts';
import {
  type ArchiveIndexRow,
  columnOf,
  pageSize,
  withoutReported,
  wordAt,
} from '../../platform/archive-index/row.ts';
import type { FigureRange } from './port.ts';

export type Query = {
  tenant: string;
  opened: Opened;
  tests: Test[];
  isWanted: (promise: Pick<ClockFigure, 'level' | 'kind'>) => boolean;
};

/** Undefined for a customer that asks for another. What the vendor agrees within itself is no customer's business. */
export const queryOf = (scope: Scope, range: FigureRange): Query | undefined => {
  const { from, to, level, kind, customer, module } = range;
  const { tenant, customer: own, period } = scope;
  if (own !== undefined && customer !== undefined && customer !== own) return undefined;
  const isWanted: Query['isWanted'] = (promise) =>
    (level === undefined || promise.level === level) &&
    (kind === undefined || promise.kind === kind) &&
    (own === undefined || promise.kind === 'sla');
  return {
    tenant,
    isWanted,
    opened: { from: Math.max(from, period?.from ?? from), to: Math.min(to, period?.to ?? to) },
    tests: [
      ...equal('customer', own ?? customer),
      ...equal('module', module),
      { of: 'promises', holds: (word) => readPromises(word).some(isWanted) },
    ],
  };
};

type Found = Pick<TicketRow, 'number' | 'customer' | 'module' | 'promises' | 'openedAt'>;
const asked = { _id: 0, number: 1, customer: 1, module: reportedModule, promises: 1, openedAt: 1 } as const;

/** Numbers of tickets and the word of their promises. */
export const promisedBy = async (
  rows: StoreContext['rows'],
  { tenant, opened, tests }: Query,
): Promise<Map<number, string>> => {
  const open = await rows.tickets.find({ tenant }).project<Found>(asked).toArray();
  const found = new Map<number, string>();
  // Read last, so that what is archived between the two looks is found in both, and counts once.
  for (const row of await rows.archiveIndex
    .find({ tenant })
    .project<ArchiveIndexRow>(withoutReported)
    .toArray()) {
    const column = columnOf(row, 'promises');
    for (const place of placesOf(row, tests, opened))
      found.set(row.page * pageSize + place, column.words[wordAt(column, place)] ?? '[]');
  }
  for (const { number, openedAt, ...words } of open)
    if (isWithin(openedAt, opened) && meets(words, tests)) found.set(number, words.promises);
  const uncounted = await staffOnlyTickets(rows, tenant);
  if (uncounted.size === 0) return found;
  return new Map([...found].filter(([number]) => !uncounted.has(ticketNo(number))));
};

export const countsOf = (found: ReadonlyMap<number, string>, { isWanted }: Query): PromiseCount[] => {
  const tickets = new Map<string, number>();
  for (const word of found.values()) tickets.set(word, (tickets.get(word) ?? 0) + 1);
  return [...tickets].flatMap(([word, count]) =>
    readPromises(word)
      .filter(isWanted)
      .map((promise) => ({ ...promise, count })),
  );
};
