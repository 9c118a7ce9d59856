/** A filtered ticket list as a spreadsheet, with a column for each custom field. */
import { isoIn } from '@perennial/domain/calendar/iso';
import { DomainError } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { dataCsv } from '@perennial/domain/text/csv';
import { sourceOf } from '@perennial/domain/ticket/context/rules';
import type { TicketRecord } from '@perennial/domain/ticket/record/rules';
import { label } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import { contextMessages } from '@perennial/messages/ticket-context';
import type { Locale } from '@perennial/messages/translate';
import { localeOf } from '@perennial/service-kit/language';
import { route } from '@perennial/service-kit/route';
import { everyItem } from '@perennial/store/every-item';
import type { Routes } from '../../api-deps.ts';
import type { Store } from '../../store.ts';
import { ticketFilters } from './list.ts';
import { namesOf } from './views/names.ts';

const maxRows = 5_000;

const columns = [
  'no',
  'title',
  'type',
  'requestType',
  'state',
  'level',
  'customer',
  'site',
  'assignee',
  'tags',
  'openedAt',
  'resolvedAt',
] as const;

/** A spreadsheet would drop a lot's leading zeros, round a long UDI, and read 26E05 as a power of ten. */
const asText = (value: string): string => (/^(0\d+|\d{12,}|\d+e\d+)$/i.test(value) ? `'${value}` : value);

const tableOf = async (
  store: Store,
  scope: Scope,
  tickets: TicketRecord[],
  locale: Locale,
): Promise<string[][]> => {
  const people = await namesOf(
    store,
    scope,
    tickets.map(({ assignee }) => assignee),
  );
  const customers = await everyItem((page) => store.registers.list(scope, 'customers', page));
  const customerNames = new Map(customers.map(({ id, name }) => [id, name]));
  // Oldest first, so that a renamed field has its latest label.
  const custom = new Map(
    tickets.toReversed().flatMap(({ fields = [] }) => fields.map((one) => [one.key, one.label])),
  );
  const rowOf = (ticket: TicketRecord): string[] => {
    const iso = isoIn(ticket.context.timeZone);
    const { resolvedAt } = ticket.milestones;
    const cells: Record<(typeof columns)[number], string | undefined> = {
      no: ticket.no,
      title: ticket.title,
      type: label(locale, 'ticketType', ticket.type),
      requestType: ticket.requestType?.name,
      state: label(locale, 'ticketState', ticket.state),
      level: ticket.level,
      customer: customerNames.get(ticket.customer) ?? ticket.customer,
      site:
        sourceOf(ticket, 'site') === 'unknown'
          ? contextMessages(locale)('unknown.site')
          : ticket.context.siteName,
      assignee: people.get(ticket.assignee ?? '') ?? ticket.assignee,
      tags: ticket.tags?.join(', '),
      openedAt: iso(ticket.imported?.openedAt ?? ticket.openedAt),
      resolvedAt: resolvedAt === undefined ? undefined : iso(resolvedAt),
    };
    const values = new Map(ticket.fields?.map(({ key, text }) => [key, asText(text)]));
    return [
      ...columns.map((name) => cells[name] ?? ''),
      ...[...custom.keys()].map((key) => values.get(key) ?? ''),
    ];
  };
  const headings = columns.map((name) => mailMessages(locale)(`ticketColumn.${name}`));
  return [[...headings, ...custom.values()], ...tickets.map(rowOf)];
};

export const exportTableRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/ticket-export/table',
    permission: 'ticket.export',
    summary: `Export up to ${maxRows} tickets as CSV, with their custom fields`,
    tag: 'Ticket import and export',
    query: ticketFilters,
    response: 'text/csv',
    handle: async (c, { readQuery }) => {
      const { scope } = c.var;
      const { items, nextCursor } = await store.tickets.list(scope, { ...readQuery(), limit: maxRows });
      if (nextCursor)
        throw new DomainError('request.invalid', msg('ticket.exportTooLarge', { max: maxRows }));
      const csv = dataCsv(await tableOf(store, scope, items, localeOf(c)));
      await store.exports.note(scope, { what: 'tickets', format: 'csv', rows: items.length });
      return c.body(csv, 200, {
        'Content-Type': 'text/csv; charset=utf-8',
        'Content-Disposition': 'attachment; filename="tickets.csv"',
      });
    },
  });
};
