import type { Scope } from '@perennial/domain/scope/rules';
import type { Collections } from '../../core/collections.ts';
import type { StoreContext } from '../../core/context.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { reindexPage } from '../../platform/archive-index/rewrite.ts';
import { pageOf } from '../../platform/archive-index/row.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { entryOf } from '../../platform/audit/entry.ts';
import { refuseOnHold } from '../../platform/retention/hold.ts';
import { queueForIndex } from '../../platform/search/queue.ts';
import type { ImportContent, ImportedTicketRow, ImportSummary } from './port.ts';

const maxListed = 200;

/** History is read-only, so a reference to it is stored only on the other side. */
const referencedTickets = async (rows: Collections, tenant: string): Promise<Set<unknown>> => {
  const found = await Promise.all([
    rows.tickets.distinct('record.links', { tenant }),
    rows.archive.distinct('record.links', { tenant }),
    rows.problems.distinct('problem.incidents.no', { tenant }),
    rows.articles.distinct('article.ticket', { tenant }),
    rows.inbound.distinct('message.ticket', { tenant }),
  ]);
  return new Set(found.flat());
};

/** By ticket, the sequence number of the last thing that a person or a key did, apart from reading. */
const lastActions = async (
  rows: Collections,
  tenant: string,
  numbers: string[],
): Promise<Map<string, number>> => {
  const found = rows.events.aggregate<{ _id: string; seq: number }>([
    {
      $match: {
        tenant,
        no: { $in: numbers },
        'event.actor.kind': { $ne: 'system' },
        'event.kind': { $ne: 'message-read' },
      },
    },
    { $group: { _id: '$no', seq: { $max: '$seq' } } },
  ]);
  return new Map((await found.toArray()).map(({ _id, seq }) => [_id, seq]));
};

export const withdrawals = ({ rows, transact, now }: StoreContext) => ({
  /** The newest 200. */
  list: ({ tenant }: Scope): Promise<ImportSummary[]> =>
    rows.importedTickets
      .aggregate<ImportSummary>([
        { $match: { tenant, 'import.id': { $exists: true } } },
        {
          $group: {
            _id: '$import.id',
            sources: { $addToSet: '$import.source' },
            at: { $min: '$import.at' },
            tickets: { $sum: 1 },
          },
        },
        { $sort: { at: -1, _id: 1 } },
        { $limit: maxListed },
        { $set: { id: '$_id' } },
      ])
      .toArray(),

  /** What a withdrawal would change. @throws DomainError `retention.onHold` if it would delete history under a legal hold. */
  async content({ tenant }: Scope, importId: string): Promise<ImportContent> {
    const all = await rows.importedTickets
      .find({ tenant, 'import.id': importId })
      .sort({ no: 1 })
      .project<Pick<ImportedTicketRow, 'no'> & { open: boolean; events: number }>({
        _id: 0,
        no: 1,
        open: '$import.open',
        events: '$import.events',
      })
      .toArray();
    const open = all.filter((one) => one.open).map(({ no }) => no);
    // Before the withdrawal cancels any ticket.
    if (open.length < all.length) await refuseOnHold(rows, tenant);
    const [referenced, actions] = await Promise.all([
      referencedTickets(rows, tenant),
      lastActions(rows, tenant, open),
    ]);
    return {
      open,
      closed: all.filter((one) => !one.open).map(({ no }) => no),
      inUse: all
        .filter(({ no, events }) => referenced.has(no) || (actions.get(no) ?? 0) > events)
        .map(({ no }) => no),
    };
  },

  /** Frees these tickets' old IDs for another import, and deletes those that were imported as closed. One transaction. */
  withdraw: (scope: Scope, importId: string, numbers: string[], reason: string): Promise<void> =>
    transact(async (session) => {
      const { tenant } = scope;
      const own = { tenant, 'import.id': importId, no: { $in: numbers } };
      const found = await rows.importedTickets.find(own, { session }).toArray();
      if (found.length === 0) return;
      const closed = found.filter((one) => !one.import?.open).map(({ no }) => no);
      const history = { _id: { $in: closed.map((no) => tenantKey(tenant, no)) } };
      const deleted = await rows.archive
        .find(history, { session, projection: { 'record.description': 0 } })
        .toArray();
      await rows.importedTickets.deleteMany(own, { session });
      await rows.archive.deleteMany(history, { session });
      await rows.events.deleteMany({ tenant, no: { $in: closed } }, { session });
      for (const page of new Set(deleted.map(({ number }) => pageOf(number))))
        await reindexPage(rows, session, { tenant, page });
      await queueForIndex(
        rows,
        session,
        closed.map((no) => ({ tenant, kind: 'ticket', no, purge: true })),
      );
      const noted = { action: 'import.withdrawn', at: now(), record: null, reason };
      const changes = [{ path: '/tickets', old: found.map(({ no }) => no), new: null }];
      await appendAudit(rows, session, [
        entryOf(scope, { ...noted, type: 'import', id: importId, changes }),
        ...deleted.map(({ record, customer, rev }) =>
          entryOf(scope, { ...noted, type: 'ticket', id: record.no, customer, rev: rev + 1 }),
        ),
      ]);
    }),
});
