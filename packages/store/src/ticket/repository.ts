import { isWithinPeriod } from '@perennial/domain/access/period';
import type { TicketEvent } from '@perennial/domain/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { attachmentsOf } from '@perennial/domain/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { isEnded } from '@perennial/domain/ticket/rules';
import { eventForCustomer } from '@perennial/domain/ticket/text-readers';
import { rowsById, sharedRead } from '../core/batch.ts';
import type { StoreContext } from '../core/context.ts';
import { numberCursor } from '../core/cursor.ts';
import { asIs, inPeriod } from '../core/reach.ts';
import { readPage } from '../core/read-page.ts';
import { erasedFromFlush } from '../erasure/open-tickets.ts';
import type { TicketRepository } from '../ports.ts';
import { withReferenceData } from '../reference/unit.ts';
import { readSiteContext } from '../site/context.ts';
import { readSiteHistory } from '../site/history.ts';
import { claimKey, releaseKey } from './claim-key.ts';
import { claimMerge } from './claim-merge.ts';
import { countGuesses } from './count-guesses.ts';
import { flushTicket } from './flush.ts';
import { flushCache } from './flush-cache.ts';
import { listTickets } from './list.ts';
import { numberAllocator } from './number.ts';
import { openTicket, requestKey } from './open.ts';
import { settled } from './position.ts';
import { readableAmong, readableBy, staffOnlyTickets } from './readers.ts';
import { recoverOpening } from './recover-opening.ts';
import { type TicketRow, ticketKey } from './row.ts';
import { sameOutage } from './same-outage.ts';
import type { TicketDeps } from './ticket-deps.ts';

const shownTo = ({ customer }: Scope, event: TicketEvent): TicketEvent =>
  customer === undefined ? event : eventForCustomer(event);

export const ticketRepository = (store: StoreContext, deps: TicketDeps): TicketRepository => {
  const { rows, now } = store;
  const requestRow = rowsById((ids) => rows.requests.find({ _id: { $in: ids } }).toArray());
  const ticketRow = rowsById((ids) => rows.tickets.find({ _id: { $in: ids } }).toArray());
  const isReadable = async (
    scope: Scope,
    { no, openedAt, state, customer }: TicketRecord,
  ): Promise<boolean> => {
    if (!isWithinPeriod(scope, openedAt)) return false;
    if (scope.customer === undefined) return true;
    // The usual case needs no query.
    if (!scope.siteContact && state !== 'cancelled') return customer === scope.customer;
    return (await readableAmong(rows, scope, [no])).length > 0;
  };
  const visible = async (scope: Scope, row: TicketRow | null | undefined): Promise<TicketRow | undefined> =>
    row && (await isReadable(scope, row.record)) ? row : undefined;
  const find = async (scope: Scope, no: string) => {
    const _id = ticketKey(scope.tenant, no);
    const open = await visible(scope, await ticketRow(_id));
    if (open) return { record: open.record, archived: false };
    const old = await visible(scope, await rows.archive.findOne({ _id }));
    return old && { record: old.record, archived: true };
  };
  const eventsOf = async (scope: Scope, numbers: string[]) => {
    const { tenant, customer } = scope;
    if (customer === undefined) return { tenant, no: { $in: numbers } };
    return { tenant, no: { $in: await readableAmong(rows, scope, numbers) }, visibility: 'public' as const };
  };
  const lastWrites = flushCache();
  const [flush, withoutErased] = [flushTicket(store, deps, lastWrites), erasedFromFlush(store)];
  return {
    staffOnly: sharedRead((tenant: string) => staffOnlyTickets(rows, tenant)),
    nextNumber: numberAllocator(store),
    open: openTicket(store, deps, lastWrites),
    recoverOpening: recoverOpening(store, deps),
    async findRequest(scope, key) {
      const row = await requestRow(requestKey(scope, key));
      return row ? { bodyHash: row.bodyHash, no: row.no } : undefined;
    },
    rankAtDeadline: ({ tenant, no, level, at }) =>
      store.rows.tickets.countDocuments({
        level,
        'record.nextDeadline': at,
        _id: { $lt: ticketKey(tenant, no) },
      }),
    claimKey: claimKey(store),
    claimMerge: claimMerge(store),
    releaseKey: releaseKey(store),
    flush: (given) => withReferenceData(async () => flush(await withoutErased(given))),
    get: find,
    isReadable,
    list: listTickets(store),
    siteContext: (tenant, site, query) => readSiteContext(rows, { tenant, site }, query),
    changesAt: (tenant, site, query) => readSiteHistory(rows, { tenant, site }, query),
    countGuesses: (tenant, since) => countGuesses(rows, tenant, since),
    async timeline(scope, no, { limit, cursor }) {
      return readPage(rows.events, {
        filter: { ...(await eventsOf(scope, [no])), seq: { $gt: numberCursor(cursor) ?? 0 } },
        sort: { seq: 1, _id: 1 },
        limit,
        item: (r) => shownTo(scope, r.event),
        cursorKey: (r) => r.seq,
      });
    },

    async eventsOf(scope, numbers, kinds) {
      const found = await rows.events
        .find({ ...(await eventsOf(scope, numbers)), 'event.kind': { $in: kinds } })
        .toArray();
      return new Map(
        [...Map.groupBy(found, ({ no }) => no)].map(([no, own]) => [
          no,
          own.map(({ event }) => shownTo(scope, event)),
        ]),
      );
    },

    async attachment(scope, no, sha256) {
      const row = await rows.events.findOne({
        ...(await eventsOf(scope, [no])),
        'event.data.attachments.sha256': sha256,
      });
      return row ? attachmentsOf(row.event).find((file) => file.sha256 === sha256) : undefined;
    },
    async tags({ tenant, customer }) {
      if (customer !== undefined) return [];
      const tags = await rows.tickets.distinct('tags', { tenant });
      return tags.filter((tag) => typeof tag === 'string').sort();
    },
    async findByFingerprint(scope, fingerprint) {
      const found = await rows.tickets
        .find({ tenant: scope.tenant, fingerprint })
        .sort({ number: -1 })
        .toArray();
      const open = found.find(({ state }) => !isEnded(state));
      return (await visible(scope, open))?.record;
    },
    followUpOf: async ({ tenant, no }) =>
      (await rows.tickets.findOne({ tenant, 'record.followUpOf': no }, { sort: { number: -1 } }))?.record,
    sameOutage: (ticket, at) => sameOutage(rows, ticket, at),
    async changedSince(scope, since, limit) {
      const own = {
        tenant: scope.tenant,
        ...(await readableBy(rows, scope)),
        ...inPeriod(scope, 'openedAt', asIs),
      };
      const page = await rows.tickets
        .find({ ...own, position: { $gt: since, $lte: settled(now()) } })
        .sort({ position: 1, _id: 1 })
        .limit(limit)
        .toArray();
      const last = page.at(-1);
      // Rows that tie with the last one belong to the same page, or the next page would skip them.
      const ties =
        page.length === limit && last
          ? await rows.tickets.find({ ...own, position: last.position }).toArray()
          : [];
      const seen = new Set(page.map((r) => r._id));
      return [...page, ...ties.filter((r) => !seen.has(r._id))].map(({ record, position }) => ({
        record,
        position,
      }));
    },
    async dropOpen(tenant) {
      return (await rows.tickets.deleteMany({ tenant })).deletedCount;
    },
  };
};
