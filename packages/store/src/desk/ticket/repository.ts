import type { SiteChange } from '@perennial/domain/desk/ticket/context/rules';
import { attachmentsOf, type MessageAttachment } from '@perennial/domain/desk/ticket/message/rules';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { isEnded } from '@perennial/domain/desk/ticket/rules';
import type { TicketDeadline } from '@perennial/domain/desk/ticket/scheduling/rules';
import { eventForCustomer } from '@perennial/domain/desk/ticket/text-readers';
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { rowsById, sharedRead } from '../../core/batch.ts';
import type { StoreContext } from '../../core/context.ts';
import { numberCursor } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { asIs, inPeriod } from '../../core/reach.ts';
import { readPage } from '../../core/read-page.ts';
import { tenantKey } from '../../core/tenant-key.ts';
import { readSiteContext, type SiteContext, type SiteContextQuery } from '../../delivery/site/context.ts';
import { type HistoryQuery, readSiteHistory } from '../../delivery/site/history.ts';
import { erasedFromFlush } from '../../platform/erasure/open-tickets.ts';
import { withReferenceData } from '../../platform/reference/unit.ts';
import { claimKey, releaseKey } from './claim-key.ts';
import { claimMerge } from './claim-merge.ts';
import { countGuesses, type GuessCount } from './count-guesses.ts';
import { flushTicket } from './flush.ts';
import { flushCache } from './flush-cache.ts';
import { listTickets } from './list.ts';
import { numberAllocator } from './number.ts';
import { openTicket, requestKey } from './open.ts';
import type { TicketFlush } from './port.ts';
import { settled } from './position.ts';
import { readableAmong, readableBy, staffOnlyTickets } from './readers.ts';
import { recoverOpening } from './recover-opening.ts';
import type { TicketRow } from './row.ts';
import { sameOutage } from './same-outage.ts';
import type { TicketDeps } from './ticket-deps.ts';

const shownTo = ({ customer }: Scope, event: TicketEvent): TicketEvent =>
  customer === undefined ? event : eventForCustomer(event);

export const ticketRepository = (store: StoreContext, deps: TicketDeps) => {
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
    const _id = tenantKey(scope.tenant, no);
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
    /** The numbers of the tickets that were refiled, merged into a refiled one, or withdrawn with their import. */
    staffOnly: sharedRead((tenant: string) => staffOnlyTickets(rows, tenant)),
    /** Allocates the tenant's next number, from 1001, outside any transaction. Gaps are allowed. */
    nextNumber: numberAllocator(store),
    open: openTicket(store, deps, lastWrites),
    /** Stores the opening of a ticket that only its workflow knows. Notifies nobody; does nothing if the ticket exists. */
    recoverOpening: recoverOpening(store, deps),
    /** The request first made with this Idempotency-Key in the last 30 days. */
    async findRequest(scope: Scope, key: string): Promise<{ bodyHash: string; no: string } | undefined> {
      const row = await requestRow(requestKey(scope, key));
      return row ? { bodyHash: row.bodyHash, no: row.no } : undefined;
    },
    /** The ticket's position, from 0, among all vendors' tickets of its level that have this next deadline. */
    rankAtDeadline: ({ tenant, no, level, at }: TicketDeadline): Promise<number> =>
      store.rows.tickets.countDocuments({
        level,
        'record.nextDeadline': at,
        _id: { $lt: tenantKey(tenant, no) },
      }),
    /**
     * Binds a key to one command body for 30 days. Idempotent. Returns whether the key is new.
     * @throws DomainError `idempotency.conflict` if it is bound to another body.
     */
    claimKey: claimKey(store),
    /** Notes that `no` is being merged into `into`. Returns false if the merges under way lead from there back to it. */
    claimMerge: claimMerge(store),
    /** Releases the key of a refused command, unless it has since been bound to another body. */
    releaseKey: releaseKey(store),
    /**
     * Row and events in one transaction. Scope-free: the record carries its tenant. Returns the record if it was written.
     * @throws ForeignRecord if the store has another ticket under this number.
     */
    flush: (given: TicketFlush): Promise<{ written: number; stale: boolean; record?: TicketRecord }> =>
      withReferenceData(async () => flush(await withoutErased(given))),
    /** Undefined when absent or outside the scope. Looks in the archive too. */
    get: find,
    /** Whether `get` would return this ticket, which was read for the vendor. */
    isReadable,
    list: listTickets(store),
    /** Scope-free. What a new ticket notes of its site. */
    siteContext: (tenant: string, site: string, query: SiteContextQuery): Promise<SiteContext> =>
      readSiteContext(rows, { tenant, site }, query),
    /** Scope-free. The site's changes, upgrades, migrations and tickets' fixes, newest first. */
    changesAt: (tenant: string, site: string, query: HistoryQuery): Promise<SiteChange[]> =>
      readSiteHistory(rows, { tenant, site }, query),
    /** Scope-free. What became of the guesses about the tickets that were opened since then. */
    countGuesses: (tenant: string, since: number): Promise<GuessCount[]> => countGuesses(rows, tenant, since),
    /** A customer gets the public events, without their internal text. */
    async timeline(
      scope: Scope,
      no: string,
      { limit, cursor }: { limit: number; cursor?: string },
    ): Promise<Page<TicketEvent>> {
      return readPage(rows.events, {
        filter: { ...(await eventsOf(scope, [no])), seq: { $gt: numberCursor(cursor) ?? 0 } },
        sort: { seq: 1, _id: 1 },
        limit,
        item: (r) => shownTo(scope, r.event),
        cursorKey: (r) => r.seq,
      });
    },

    /** The events of these kinds, by ticket number. */
    async eventsOf(
      scope: Scope,
      numbers: string[],
      kinds: TicketEvent['kind'][],
    ): Promise<Map<string, TicketEvent[]>> {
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

    /** A file on one of the ticket's messages that the scope may read. */
    async attachment(scope: Scope, no: string, sha256: string): Promise<MessageAttachment | undefined> {
      const row = await rows.events.findOne({
        ...(await eventsOf(scope, [no])),
        'event.data.attachments.sha256': sha256,
      });
      return row ? attachmentsOf(row.event).find((file) => file.sha256 === sha256) : undefined;
    },
    /** The tags of tickets that are not archived, sorted. None for a customer. */
    async tags({ tenant, customer }: Scope): Promise<string[]> {
      if (customer !== undefined) return [];
      const tags = await rows.tickets.distinct('tags', { tenant });
      return tags.filter((tag) => typeof tag === 'string').sort();
    },
    /** The open ticket of an alert's fingerprint. */
    async findByFingerprint(scope: Scope, fingerprint: string): Promise<TicketRecord | undefined> {
      const found = await rows.tickets
        .find({ tenant: scope.tenant, fingerprint })
        .sort({ number: -1 })
        .toArray();
      const open = found.find(({ state }) => !isEnded(state));
      return (await visible(scope, open))?.record;
    },
    /** The newest ticket that continues an ended one, unless it is archived. */
    followUpOf: async ({ tenant, no }: TicketRecord): Promise<TicketRecord | undefined> =>
      (await rows.tickets.findOne({ tenant, 'record.followUpOf': no }, { sort: { number: -1 } }))?.record,
    /** The site's other unresolved tickets that reported an outage around `at`, oldest first. */
    sameOutage: (ticket: TicketRecord, at: number): Promise<TicketRecord[]> => sameOutage(rows, ticket, at),
    /** Records changed after `since` (a change position), oldest first, for live boards. */
    async changedSince(
      scope: Scope,
      since: number,
      limit: number,
    ): Promise<{ record: TicketRecord; position: number }[]> {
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
  };
};

export type TicketRepository = ReturnType<typeof ticketRepository>;
