import {
  messagePagingId,
  type PageAttempt,
  type PageEnding,
  type PageSubject,
  type Paging,
} from '@perennial/domain/desk/paging/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import type { Job } from '@perennial/domain/platform/background/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { removeJob, syncJob } from '../../platform/job/write.ts';
import type { Delivery } from '../../platform/notification/port.ts';
import { queueDeliveries } from '../../platform/notification/queue.ts';
import { isOutagePaged } from './paged-outage.ts';
import type { PagingRow } from './row.ts';
import { endPaging, ofSubject, savePaging, startPaging } from './write.ts';

export type PagingProgress = Pick<Paging, 'round' | 'nextAt'> & {
  people?: string[];
  attempt?: PageAttempt;
  /** The email that the attempt consists of. */
  deliveries?: Delivery[];
};

/** A workflow that is this late for its next step is started again. */
const graceMs = 30_000;

const pagingId = ({ tenant, id }: Job): string => `${tenant}/${id}`;

const pagingOf = ({ _id, state, dueAt, rev, ...paging }: PagingRow): Paging => paging;

export const pagingRepository = (store: StoreContext) => {
  const { rows, transact, now } = store;
  return {
    /** Pages the person on call about an inbound message, once. Not if the outage of `ticket` is paged about already. */
    start: (
      tenant: string,
      { title, kind, id, message = id }: PageSubject & { title: string; message?: string },
      ticket?: TicketRecord,
    ): Promise<void> =>
      transact(async (session) => {
        if (ticket && (await isOutagePaged(store, session, ticket))) return;
        await startPaging(store, session, {
          tenant,
          id: messagePagingId(message),
          subject: { kind, id },
          title,
        });
      }),
    /** Whether another report of the same site's outage is paging, or has reached somebody. */
    isOutagePaged: (ticket: TicketRecord): Promise<boolean> =>
      transact((session) => isOutagePaged(store, session, ticket)),
    /** Stops the running paging of a subject, or the one with an id. By default the scope's actor has acknowledged it. */
    end(scope: Scope, which: PageSubject | string, how: PageEnding = 'acknowledged'): Promise<void> {
      const {
        tenant,
        actor: { id, kind, role },
      } = scope;
      const filter = typeof which === 'string' ? { tenant, id: which } : ofSubject(tenant, which);
      return transact((session) =>
        endPaging(store, session, filter, { how, at: now(), by: id, as: { kind, role } }, scope),
      );
    },
    async get(job: Job): Promise<Paging | undefined> {
      const row = await rows.pagings.findOne({ _id: pagingId(job) });
      return row ? pagingOf(row) : undefined;
    },
    /** Oldest first. A customer has none. */
    async list({ tenant, customer }: Scope, subject: PageSubject): Promise<Paging[]> {
      if (customer !== undefined) return [];
      return (await rows.pagings.find(ofSubject(tenant, subject)).sort({ startedAt: 1 }).toArray()).map(
        pagingOf,
      );
    },
    /** Those about messages in the triage inbox that started since then. */
    ofTriage: async (tenant: string, since: number): Promise<Paging[]> =>
      (
        await rows.pagings.find({ tenant, 'subject.kind': 'triage', startedAt: { $gte: since } }).toArray()
      ).map(pagingOf),
    /** Records a step that was taken from the state `before`, unless another process has recorded it. */
    advance: (before: Paging, { attempt, deliveries = [], ...progress }: PagingProgress): Promise<void> =>
      transact(async (session) => {
        const _id = pagingId(before);
        const found = await rows.pagings.findOne({ _id, round: before.round }, { session });
        if (found?.attempts.length !== before.attempts.length) return;
        const { people: _, ...rest } = found;
        const row = { ...rest, ...progress, dueAt: found.ended ? found.dueAt : progress.nextAt + graceMs };
        await queueDeliveries(rows, session, deliveries);
        if (attempt)
          await savePaging(store, session, { ...row, attempts: [...row.attempts, attempt] }, 'attempted');
        else {
          await rows.pagings.replaceOne({ _id }, row, { session });
          await syncJob(rows, session, 'paging', row, row);
        }
      }),
    /** Its workflow has finished. */
    settle: (job: Job): Promise<void> =>
      transact(async (session) => {
        await rows.pagings.updateOne({ _id: pagingId(job) }, { $set: { state: 'settled' } }, { session });
        await removeJob(rows, session, 'paging', job);
      }),
  };
};
