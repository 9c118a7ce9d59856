import type {
  ChangeNotice,
  NoticeDraft,
  NoticeSubject,
} from '@perennial/domain/contracts/change-notice/rules';
import { type Scope, systemActor } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { numberCursor } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { failRow } from '../../core/queue.ts';
import { atOwnSites } from '../../core/reach.ts';
import { readPage } from '../../core/read-page.ts';
import type { Session } from '../../core/transaction.ts';
import { numberAllocator } from '../../desk/ticket/number.ts';
import { appendAudit } from '../../platform/audit/append.ts';
import { type Cause, entryOf } from '../../platform/audit/entry.ts';
import { setJobDue, syncJob } from '../../platform/job/write.ts';
import { isAddressed } from '../../platform/notification/notify.ts';
import type { Delivery } from '../../platform/notification/port.ts';
import { queueDeliveries } from '../../platform/notification/queue.ts';
import type { NoticeLetters } from './port.ts';
import { nextOf, noticeKey, numberOf, rowOfNotice, subjectKey } from './row.ts';

const readable = (scope: Scope, no: string): object => ({
  tenant: scope.tenant,
  number: numberOf(no),
  ...(scope.customer !== undefined && { customer: scope.customer }),
  ...atOwnSites(scope, 'notice.sites'),
});

export const changeNoticeRepository = (store: StoreContext) => {
  const { rows, transact, now } = store;
  const draw = numberAllocator(store, 'notice');
  const save = async (
    session: Session,
    cause: Cause,
    notice: ChangeNotice,
    action: string,
    reason?: string,
  ): Promise<void> => {
    const row = rowOfNotice(notice);
    if (notice.rev === 1) await rows.changeNotices.insertOne(row, { session });
    else await rows.changeNotices.replaceOne({ _id: row._id }, row, { session });
    const { no: id, customer, rev } = notice;
    await syncJob(rows, session, 'change-notice', { tenant: notice.tenant, id }, row);
    const noted = { type: 'notice', id, customer, action: `notice.${action}`, at: now(), rev, reason };
    await appendAudit(rows, session, [entryOf(cause, { ...noted, record: notice })]);
  };
  return {
    /** The same content again answers the notice that was given. The `change-notice` workflow sends it. */
    async give(scope: Scope, draft: NoticeDraft): Promise<ChangeNotice> {
      const { tenant } = scope;
      const _id = noticeKey({ tenant, ...draft });
      const known = await rows.changeNotices.findOne({ _id });
      if (known) return known.notice;
      const no = `N-${await draw(tenant)}`;
      return transact(async (session) => {
        const row = await rows.changeNotices.findOne({ _id }, { session });
        if (row) return row.notice;
        const notice: ChangeNotice = { ...draft, tenant, no, rev: 1 };
        await save(session, scope, notice, 'given');
        return notice;
      });
    },
    /** Every notice of a change, one for each customer and content. */
    async ofSubject({ tenant, customer }: Scope, subject: NoticeSubject): Promise<ChangeNotice[]> {
      const found = await rows.changeNotices.find({ tenant, subject: subjectKey(subject) }).toArray();
      return found
        .map(({ notice }) => notice)
        .filter((notice) => customer === undefined || notice.customer === customer)
        .toSorted((a, b) => a.sentAt - b.sentAt);
    },
    /** Undefined when absent or outside the scope. */
    get: async (scope: Scope, no: string): Promise<ChangeNotice | undefined> =>
      (await rows.changeNotices.findOne(readable(scope, no)))?.notice,
    /** By number, the newest first. `silent`: those nobody has acknowledged. */
    async list(
      scope: Scope,
      {
        silent,
        limit,
        cursor,
        ...filter
      }: { customer?: string; silent?: boolean; limit: number; cursor?: string },
    ): Promise<Page<ChangeNotice>> {
      const { tenant } = scope;
      const customer = scope.customer ?? filter.customer;
      if (filter.customer !== undefined && filter.customer !== customer) return { items: [] };
      const before = numberCursor(cursor);
      return readPage(rows.changeNotices, {
        filter: {
          tenant,
          ...(customer === undefined ? {} : { customer }),
          ...atOwnSites(scope, 'notice.sites'),
          ...(silent
            ? { 'notice.acknowledged': { $exists: false }, 'notice.calledOff': { $exists: false } }
            : {}),
          ...(before === undefined ? {} : { number: { $lt: before } }),
        },
        sort: { number: -1, _id: -1 },
        limit,
        item: ({ notice }) => notice,
        cursorKey: ({ number }) => number,
      });
    },
    /** Once; again answers what was said first. Undefined when absent or outside the scope. */
    acknowledge: (
      scope: Scope,
      no: string,
      { at, note }: { at: number; note?: string },
    ): Promise<ChangeNotice | undefined> =>
      transact(async (session) => {
        const row = await rows.changeNotices.findOne(readable(scope, no), { session });
        if (!row) return undefined;
        if (row.notice.acknowledged) return row.notice;
        // A key that the vendor issued does not show that the customer's person has seen it.
        const by =
          scope.customer !== undefined && scope.key?.authorised === false ? scope.key.id : scope.actor.id;
        const acknowledged = { at, by, ...(note === undefined ? {} : { note }) };
        const notice = { ...row.notice, acknowledged, rev: row.notice.rev + 1 };
        await save(session, scope, notice, 'acknowledged', note);
        return notice;
      }),
    /** Cancels the change, or with `sites` what is left of it. Its recipients are notified, and need not acknowledge it. */
    callOff: (of: ChangeNotice, sites?: string[]): Promise<void> =>
      transact(async (session) => {
        const row = await rows.changeNotices.findOne({ _id: noticeKey(of) }, { session });
        if (!row || row.notice.calledOff) return;
        const cause = { tenant: of.tenant, actor: systemActor, requestId: of.no };
        const notice = {
          ...row.notice,
          calledOff: { at: now(), ...(sites && { sites }) },
          rev: row.notice.rev + 1,
        };
        await save(session, cause, notice, 'withdrawn');
      }),
    /** The notice if a notification about it is due at `now`, whether or not it is leased. */
    async due(tenant: string, no: string, at: number): Promise<ChangeNotice | undefined> {
      const row = await rows.changeNotices.findOne({ tenant, number: numberOf(no) });
      const dueAt = row ? nextOf(row.notice) : undefined;
      return dueAt !== undefined && dueAt <= at ? row?.notice : undefined;
    },
    /** The letters and what they mean for the notice in one transaction; nothing where that was done before. */
    write: (of: ChangeNotice, what: NoticeLetters, letters: Delivery[]): Promise<void> =>
      transact(async (session) => {
        const row = await rows.changeNotices.findOne({ _id: noticeKey(of) }, { session });
        // Somebody has answered, or another process was first.
        if (!row || row.notice.rev !== of.rev) return;
        await queueDeliveries(rows, session, letters);
        const at = now();
        const count = letters.filter(isAddressed).length;
        const done = {
          'told': { told: { at, letters: count } },
          'escalated': { escalatedAt: at },
          'called-off': { calledOff: { at, ...of.calledOff, letters: count } },
        }[what];
        const cause = { tenant: of.tenant, actor: systemActor, requestId: of.no };
        await save(session, cause, { ...row.notice, ...done, rev: of.rev + 1 }, what);
      }),
    async failed(notice: ChangeNotice, error: string, retryAt: number): Promise<void> {
      await failRow(rows.changeNotices, noticeKey(notice), { error, retryAt, park: false });
      await setJobDue(rows, 'change-notice', { tenant: notice.tenant, id: notice.no }, retryAt);
    },
  };
};
