/** Tickets that a period is about, of open ones from their rows and of archived ones by their index. */
import { narrowedTo } from '@perennial/domain/access/period';
import { isOf } from '@perennial/domain/attainment/in-period';
import type { Scope } from '@perennial/domain/scope/rules';
import { equal, placesOf } from '../archive-index/find.ts';
import { pageSize } from '../archive-index/row.ts';
import type { StoreContext } from '../core/context.ts';
import { asIs, inPeriod } from '../core/reach.ts';
import { ticketNo } from '../ticket/number.ts';
import { ticketKey } from '../ticket/row.ts';
import type { StoryRange, TicketStory } from './port.ts';

/** What reports are made of: whole records are more than anybody waits for. */
const told = {
  ...{ '_id': 0, 'record.tenant': 1, 'record.no': 1, 'record.number': 1, 'record.customer': 1 },
  ...{ 'record.site': 1, 'record.module': 1, 'record.type': 1, 'record.level': 1, 'record.group': 1 },
  ...{ 'record.title': 1, 'record.run': 1, 'record.contract': 1, 'record.openedAt': 1 },
  ...{ 'record.updatedAt': 1, 'record.clocks': 1 },
} as const;
type Told = { record: TicketStory };

/** Tickets read at once. */
const together = 500;

/** What the vendor agrees within itself is no customer's business. */
const seenBy =
  ({ customer }: Scope) =>
  (story: TicketStory): TicketStory =>
    customer === undefined ? story : { ...story, clocks: story.clocks.filter(({ kind }) => kind === 'sla') };

export const storiesOf = async (
  { tickets, archive, archiveIndex }: StoreContext['rows'],
  scope: Scope,
  { contract: { id, customer }, period, now }: StoryRange,
): Promise<TicketStory[]> => {
  if (scope.customer !== undefined && scope.customer !== customer) return [];
  const { tenant } = scope;
  const ended = Math.min(period.to, now);
  const { from = Number.NEGATIVE_INFINITY, to = ended } = narrowedTo(scope, { to: ended });
  const open = await tickets
    .find({ tenant, customer, ...inPeriod(scope, 'openedAt', asIs) })
    .project<Told>(told)
    .toArray();
  const stories = new Map(open.map(({ record }) => [record.number, record]));
  // Read last, so that what is archived between the two looks is found in both, and counts once.
  const pages = await archiveIndex.find({ tenant }).toArray();
  const ids = pages
    .flatMap((page) =>
      placesOf(page, equal('customer', customer), { from, to }, period.from).map(
        (place) => page.page * pageSize + place,
      ),
    )
    .filter((number) => !stories.has(number))
    .map((number) => ticketKey(tenant, ticketNo(number)));
  for (let i = 0; i < ids.length; i += together) {
    const _id = { $in: ids.slice(i, i + together) };
    const found = await archive.find({ _id }).project<Told>(told).toArray();
    for (const { record } of found) stories.set(record.number, record);
  }
  return [...stories.values()]
    .filter(({ contract, openedAt }) => contract.id === id && openedAt < ended)
    .map(seenBy(scope))
    .filter(
      ({ updatedAt, clocks }) =>
        updatedAt >= period.from ||
        clocks.some((clock) => clock.state !== 'cancelled' && isOf(clock, period, now)),
    )
    .toSorted((a, b) => a.number - b.number);
};
