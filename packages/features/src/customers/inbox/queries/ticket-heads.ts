import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Collections } from '@perennial/store/core/collections';
import { cachedByVersion, type Version } from '@perennial/store/core/lru-cache';
import { type Exchange, exchangeReader } from '@perennial/store/desk/ticket/exchanges';

const fields = [
  'tenant',
  'no',
  'seq',
  'title',
  'customer',
  'site',
  'sources',
  'type',
  'run',
  'state',
  'level',
  'assignee',
  'pendingApproval',
  'unreadSince',
  'undelivered',
  'hold',
  'requester',
  'replyTo',
  'cc',
  'milestones',
] as const;

export type TicketHead = Pick<TicketRecord, (typeof fields)[number]> &
  Partial<Exchange> & {
    /** The first deadline of the clocks that still run. */
    dueAt: number | null;
  };

const isTicking = {
  $and: [{ $not: ['$$this.stoppedAt'] }, { $in: ['$$this.state', ['running', 'breached']] }],
};
const firstDue = {
  $min: { $map: { input: { $filter: { input: '$record.clocks', cond: isTicking } }, in: '$$this.dueAt' } },
};
const version = { id: '$_id', version: '$position' };
const cacheSize = 20_000;

/** Reads the versions of one tenant's tickets, and then only the changed ones. An unchanged ticket is returned as the same object. */
export const ticketHeadReader = (rows: Collections) => {
  const exchangesOf = exchangeReader(rows);
  const byVersion = cachedByVersion<TicketHead>(cacheSize, async (ids) => {
    const found = await rows.tickets
      .find({ _id: { $in: ids } })
      .project<TicketHead & { key: Version }>({
        ...Object.fromEntries(fields.map((name) => [name, `$record.${name}`])),
        key: version,
        dueAt: firstDue,
      })
      .toArray();
    const exchanges = await exchangesOf(found[0]?.tenant ?? '', found);
    return found.map(({ key, ...head }) => ({ ...key, value: { ...head, ...exchanges.get(head.no) } }));
  });
  return async ($match: { tenant: string; $and: object[] }): Promise<TicketHead[]> => {
    const [found] = await rows.tickets
      .aggregate<{ keys: Version[] }>([{ $match }, { $group: { _id: null, keys: { $push: version } } }])
      .toArray();
    return byVersion(found?.keys ?? []);
  };
};
