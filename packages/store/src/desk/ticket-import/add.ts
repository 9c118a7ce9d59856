import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { hashOf, sha256 } from '../../core/hash.ts';
import { indexArchived } from '../../platform/archive-index/write.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { type Entry, entryOf } from '../../platform/audit/entry.ts';
import { queueForIndex } from '../../platform/search/queue.ts';
import { startJob, startJobs } from '../../platform/start/row.ts';
import { entriesOf } from '../ticket/audit-entry.ts';
import { positionAt } from '../ticket/position.ts';
import { restamp } from '../ticket/restamp.ts';
import { rowOf } from '../ticket/row.ts';
import { eventRowOf } from '../ticket/write-events.ts';
import type { ImportWrite, SourceKey } from './port.ts';

export const importKey = (tenant: string, { source, id }: SourceKey): string =>
  `${tenant}/${hashOf([source, id]).slice(0, 32)}`;

/** A larger batch is indexed after the changes that people are making. */
const maxPromptlyIndexed = 25;

/**
 * The trail says who imported the ticket, not that its authors acted here. History gets one event, with a hash of the
 * messages. An open ticket needs one per event, because its workflow continues their numbering.
 */
const auditOf = (scope: Scope, { record, events, source, id, start }: ImportWrite, at: number): Entry[] => {
  const { no, customer, rev } = record;
  const changes = [
    { path: '/imported', old: null, new: { source, id, events: sha256(JSON.stringify(events)) } },
  ];
  const noted = { type: 'ticket', id: no, customer, rev, action: 'ticket.imported', at, changes };
  const imported = { ...entryOf(scope, { ...noted, record }), seq: 1 };
  if (start === undefined) return [imported];
  const { actor, at: now, cause } = imported;
  return [
    imported,
    ...entriesOf(record, events.slice(1), {}).map((entry) => ({ ...entry, actor, at: now, cause })),
  ];
};

/**
 * Stores the tickets in one transaction, without notifications. Returns each one's number, which is another than its
 * record's if a concurrent import stored it first.
 */
export const addImported =
  (store: StoreContext) =>
  async (scope: Scope, writes: readonly ImportWrite[], importId: string): Promise<string[]> => {
    if (writes.length === 0) return [];
    const { rows, transact, now } = store;
    const { tenant } = scope;
    const keyed = writes.map((write) => ({ ...write, _id: importKey(tenant, write) }));
    const { numbers, open } = await transact(async (session) => {
      const found = await rows.importedTickets
        .find({ _id: { $in: keyed.map(({ _id }) => _id) } }, { session })
        .toArray();
      const known = new Map(found.map(({ _id, no }) => [_id, no]));
      const numbers = keyed.map(({ _id, record }) => known.get(_id) ?? record.no);
      const fresh = keyed.filter(({ _id }) => !known.has(_id));
      if (fresh.length === 0) return { numbers, open: [] };
      const at = now();
      const rowsOf = (some: ImportWrite[]) => some.map(({ record }) => rowOf(record, positionAt(at)));
      const started = fresh.filter(({ start }) => start !== undefined);
      const [open, closed] = [rowsOf(started), rowsOf(fresh.filter(({ start }) => start === undefined))];
      await rows.importedTickets.insertMany(
        fresh.map(({ _id, record: { no }, openedAt, titleHash, contentHash, source, events, start }) => ({
          _id,
          tenant,
          no,
          openedAt,
          titleHash,
          contentHash,
          import: { id: importId, source, at, events: events.length, open: start !== undefined },
        })),
        { session },
      );
      if (closed.length > 0) {
        await rows.archive.insertMany(closed, { session });
        await indexArchived(rows, session, closed);
      }
      if (open.length > 0) {
        await rows.tickets.insertMany(open, { session });
        await startJobs(rows).insertMany(
          started.map(({ workflowId: id, start: input }) => startJob({ id, tenant, input, dueAt: at }, {})),
          { session },
        );
      }
      await rows.events.insertMany(
        fresh.flatMap(({ record, events, workflowId }) =>
          events.map((event) => eventRowOf(record, event, workflowId)),
        ),
        { session },
      );
      await appendAudit(
        rows,
        session,
        fresh.flatMap((write) => auditOf(scope, write, at)),
      );
      const later = fresh.length > maxPromptlyIndexed ? { at: 0 } : {};
      await queueForIndex(
        rows,
        session,
        fresh.map(({ record: { no } }) => ({ tenant, kind: 'ticket', no, ...later })),
      );
      return { numbers, open };
    });
    await restamp(store, open);
    return numbers;
  };
