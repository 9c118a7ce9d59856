import type { Exported } from '@perennial/domain/desk/ticket-import/export';
import type { TicketEvent } from '@perennial/domain/platform/audit/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { numberCursor, pageOf } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { registerKey } from '../../customers/register/references.ts';
import { claimAttachments } from '../../platform/attachment/claim.ts';
import { metaFor, ownerOf } from '../../platform/attachment/owners.ts';
import type { Attachment } from '../../platform/attachment/port.ts';
import { staffOnlyTickets } from '../ticket/readers.ts';
import type { TicketRow } from '../ticket/row.ts';
import { addImported, importKey } from './add.ts';
import type { ImportedTicket, SourceKey } from './port.ts';
import { withdrawals } from './withdraw.ts';

/** An export page ends with the ticket that brings it to this many events. */
const eventsPerPage = 3_000;

export const ticketImportRepository = (store: StoreContext) => {
  const { rows } = store;

  /** The uploaded files among these hashes. */
  const attachments = async (scope: Scope, hashes: readonly string[]): Promise<Map<string, Attachment>> => {
    if (hashes.length === 0) return new Map();
    const found = await claimAttachments(store, scope.tenant, hashes);
    return new Map(found.map((row) => [row.meta.sha256, metaFor(row, ownerOf(scope))]));
  };

  const ticketsAfter = async (tenant: string, after: number, count: number): Promise<TicketRow[]> => {
    const found = new Map<number, TicketRow>();
    const hidden = [...(await staffOnlyTickets(rows, tenant))];
    // In this order, a ticket that is archived between the two reads is still found.
    for (const from of [rows.tickets, rows.archive])
      for (const row of await from
        .find({ tenant, number: { $gt: after }, 'record.no': { $nin: hidden } })
        .sort({ number: 1 })
        .limit(count)
        .toArray())
        found.set(row.number, row);
    return [...found.values()].sort((a, b) => a.number - b.number).slice(0, count);
  };

  const namesOf = async (tenant: string, events: TicketEvent[]): Promise<[string, string][]> => {
    const ids = [...new Set(events.map(({ actor }) => registerKey(tenant, 'people', actor.id)))];
    const people = rows.registers
      .find({ _id: { $in: ids } })
      .project<{ id: string; row: { name: string } }>({ 'id': 1, 'row.name': 1 });
    return (await people.toArray()).map(({ id, row }) => [id, row.name]);
  };

  return {
    ...withdrawals(store),
    add: addImported(store),
    attachments,
    /** In the order of the keys. */
    async find({ tenant }: Scope, keys: readonly SourceKey[]): Promise<(ImportedTicket | undefined)[]> {
      const ids = keys.map((key) => importKey(tenant, key));
      const found = new Map(
        (await rows.importedTickets.find({ _id: { $in: ids } }).toArray()).map((row) => [row._id, row]),
      );
      return ids.map((id) => found.get(id));
    },
    /** All of the tenant's tickets with their events, oldest first. A page of long tickets is shorter than `limit`. */
    async exportPage(
      scope: Scope,
      { limit, cursor }: { limit: number; cursor?: string | undefined },
    ): Promise<Page<Exported>> {
      const { tenant } = scope;
      const found = await ticketsAfter(tenant, numberCursor(cursor) ?? 0, limit + 1);
      let count = 0;
      for (let events = 0; count < limit && events < eventsPerPage; count += 1)
        events += found[count]?.record.seq ?? 0;
      const { items, ...more } = pageOf(
        found,
        count,
        ({ record }) => record,
        ({ number }) => number,
      );
      const events = await rows.events
        .find({ tenant, no: { $in: items.map(({ no }) => no) } })
        .sort({ no: 1, seq: 1 })
        .toArray();
      const files = await attachments(
        scope,
        items.flatMap((record) => record.attachments),
      );
      const names = new Map(
        await namesOf(
          tenant,
          events.map(({ event }) => event),
        ),
      );
      for (const [hash, { name }] of files) if (name !== undefined) names.set(hash, name);
      const byTicket = Map.groupBy(events, ({ no }) => no);
      return {
        ...more,
        items: items.map((record) => ({
          record,
          names,
          events: (byTicket.get(record.no) ?? []).map(({ event }) => event),
        })),
      };
    },
  };
};
