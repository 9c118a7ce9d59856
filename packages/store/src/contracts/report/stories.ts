/** Tickets that a period is about, of open ones from their rows and of archived ones by their index. */

import { isOf } from '@perennial/domain/contracts/attainment/in-period';
import { allRounds } from '@perennial/domain/contracts/sla/rounds';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { narrowedTo } from '@perennial/domain/platform/access/period';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { asIs, inPeriod } from '../../core/reach.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { ticketNo } from '../../desk/ticket/number.ts';
import { staffOnlyTickets } from '../../desk/ticket/readers.ts';
import { equal, placesOf } from '../../platform/archive-index/find.ts';
import { pageSize } from '../../platform/archive-index/row.ts';
import type { StoryRange, TicketStory } from './port.ts';

/** What reports are made of: whole records are more than anybody waits for. */
const told = {
  '_id': 0,
  'record.tenant': 1,
  'record.no': 1,
  'record.number': 1,
  'record.customer': 1,
  'record.site': 1,
  'record.module': 1,
  'record.sources': 1,
  'record.refiledFrom': 1,
  'record.enteredAt': 1,
  'record.type': 1,
  'record.level': 1,
  'record.group': 1,
  'record.title': 1,
  'record.run': 1,
  'record.contract': 1,
  'record.openedAt': 1,
  'record.updatedAt': 1,
  'record.clocks': 1,
} as const;

/** Tickets read at once. */
const together = 200;

/** A customer sees only these. The server leaves the others out, because decoding clocks is most of a report's work. */
const slaClocks = { $filter: { input: '$record.clocks', cond: { $eq: ['$$this.kind', 'sla'] } } };

/** No report reads a clock's reminders and revisions, which are half of its size. */
const withoutReminders = {
  $map: {
    input: slaClocks,
    in: { $mergeObjects: ['$$this', { warnings: [], steps: [], revisions: [], told: {} }] },
  },
};

const numbersOf = async (
  { tickets, archiveIndex }: StoreContext['rows'],
  scope: Scope,
  { contract: { customer }, period, now }: StoryRange,
): Promise<number[]> => {
  const { tenant } = scope;
  const ended = Math.min(period.to, now);
  const { from = Number.NEGATIVE_INFINITY, to = ended } = narrowedTo(scope, { to: ended });
  const open = await tickets
    .find({ tenant, customer, ...inPeriod(scope, 'openedAt', asIs) }, { projection: { _id: 0, number: 1 } })
    .toArray();
  // Read last, so that a ticket that is archived between the two reads is found by one of them.
  const pages = await archiveIndex.find({ tenant }).toArray();
  const archived = pages.flatMap((page) =>
    placesOf(page, equal('customer', customer), { from, to }, period.from).map(
      (place) => page.page * pageSize + place,
    ),
  );
  return [...new Set([...open.map(({ number }) => number), ...archived])].sort((a, b) => a - b);
};

/** In order of number, a few hundred at a time. `more` names further fields of the record to read. */
export async function* storyBatches<More extends keyof TicketRecord = never>(
  rows: StoreContext['rows'],
  scope: Scope,
  range: StoryRange,
  more: readonly More[] = [],
): AsyncGenerator<(TicketStory & Pick<TicketRecord, More>)[]> {
  const {
    contract: { id, customer },
    period,
    now,
  } = range;
  if (scope.customer !== undefined && scope.customer !== customer) return;
  const projection = {
    ...told,
    ...(scope.customer !== undefined && { 'record.clocks': withoutReminders }),
    ...Object.fromEntries(more.map((field) => [`record.${field}`, 1])),
  };
  const numbers = await numbersOf(rows, scope, range);
  const uncounted = await staffOnlyTickets(rows, scope.tenant);
  const read = async (first: number) => {
    const _id = {
      $in: numbers.slice(first, first + together).map((number) => tenantKey(scope.tenant, ticketNo(number))),
    };
    const stories = new Map<number, TicketStory & Pick<TicketRecord, More>>();
    // In this order, so that a ticket that is archived meanwhile is found.
    for (const collection of [rows.tickets, rows.archive])
      for (const { record } of await collection
        .find({ _id, 'record.uncovered': { $exists: false } }, { projection, batchSize: together + 1 })
        .toArray())
        stories.set(record.number, record);
    return stories;
  };
  for (let i = 0; i < numbers.length; i += together) {
    const stories = await read(i);
    yield [...stories.values()]
      .filter(({ no }) => !uncounted.has(no))
      .filter(({ contract, openedAt }) => contract.id === id && openedAt < Math.min(period.to, now))
      .filter(
        ({ updatedAt, clocks }) =>
          updatedAt >= period.from ||
          allRounds(clocks).some((clock) => clock.state !== 'cancelled' && isOf(clock, period, now)),
      )
      .toSorted((a, b) => a.number - b.number);
  }
}

export const storiesOf = async (
  rows: StoreContext['rows'],
  scope: Scope,
  range: StoryRange,
): Promise<TicketStory[]> => (await Array.fromAsync(storyBatches(rows, scope, range))).flat();
