/** A filtered ticket list as a spreadsheet, with a column for each custom field. */

import { placeName } from '@perennial/compose/ticket-context';
import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import type { TicketRecord } from '@perennial/domain/desk/ticket/record/rules';
import { DomainError } from '@perennial/domain/errors';
import { type Scope, vendorOf } from '@perennial/domain/scope/rules';
import { dataCsv } from '@perennial/domain/text/csv';
import { heading, text, wallTime } from '@perennial/feature-kit/report/cells';
import { xlsxType } from '@perennial/feature-kit/report/tables';
import { localName } from '@perennial/messages/format/name';
import { label } from '@perennial/messages/labels';
import { mailMessages } from '@perennial/messages/mail';
import { msg } from '@perennial/messages/message';
import type { Locale } from '@perennial/messages/translate';
import { localeOf } from '@perennial/service-kit/language';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { IntakeDeps, Routes } from '../../../api-deps.ts';
import { ticketFilters } from './list.ts';
import { namesOf } from './views/names.ts';
import { readerOf } from './views/reader.ts';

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
  'requester',
  'module',
  'sla',
  'respondedAt',
  'rating',
] as const;

/** A spreadsheet would drop a lot's leading zeros, round a long UDI, and read 26E05 as a power of ten. */
const asText = (value: string): string => (/^(0\d+|\d{12,}|\d+e\d+)$/i.test(value) ? `'${value}` : value);

/** Text, or an instant with the site's time zone. */
type Value = string | { at: number; timeZone: string };

/** The worst state among the SLA clocks. */
const slaResultOf = ({ clocks }: TicketRecord, locale: Locale): string | undefined => {
  const worst = (['breached', 'running', 'paused', 'met'] as const).find((state) =>
    clocks.some((clock) => clock.kind === 'sla' && clock.state === state),
  );
  return worst && label(locale, 'clockState', worst);
};

const tableOf = async (
  { store, now }: Pick<IntakeDeps, 'store' | 'now'>,
  scope: Scope,
  tickets: TicketRecord[],
  locale: Locale,
): Promise<Value[][]> => {
  const people = await namesOf(
    store,
    scope,
    tickets.map(({ assignee }) => assignee),
  );
  const named = (field: 'customer' | 'module'): string[] => [...new Set(tickets.map((one) => one[field]))];
  const customers = await store.registers.getMany(vendorOf(scope), 'customers', named('customer'));
  const modules = await store.registers.getMany(vendorOf(scope), 'modules', named('module'));
  const moduleNames = new Map([...modules].map(([id, row]) => [id, localName(row, locale)]));
  const { acceptedByStaff } = await readerOf({ store, now }, scope, tickets);
  // Oldest first, so that a renamed field has its latest label.
  const custom = new Map(
    tickets.toReversed().flatMap(({ fields = [] }) => fields.map((one) => [one.key, one.label])),
  );
  const rowOf = (ticket: TicketRecord): Value[] => {
    const iso = (at: number): Value => ({ at, timeZone: ticket.context.timeZone });
    const { resolvedAt, respondedAt } = ticket.milestones;
    const cells: Record<(typeof columns)[number], Value | undefined> = {
      no: ticket.no,
      title: ticket.title,
      type: label(locale, 'ticketType', ticket.type),
      requestType: ticket.requestType?.name,
      state: label(locale, 'ticketState', ticket.state),
      level: ticket.level,
      customer: customers.get(ticket.customer)?.name ?? ticket.customer,
      site: placeName(ticket, 'site', ticket.context.siteName, locale),
      assignee: people.get(ticket.assignee ?? '') ?? ticket.assignee,
      tags: scope.customer === undefined ? ticket.tags?.join(', ') : undefined,
      openedAt: iso(ticket.imported?.openedAt ?? ticket.openedAt),
      resolvedAt: resolvedAt === undefined ? undefined : iso(resolvedAt),
      requester: ticket.requester.name,
      module: placeName(ticket, 'module', moduleNames.get(ticket.module) ?? ticket.module, locale),
      sla: slaResultOf(ticket, locale),
      respondedAt: respondedAt === undefined ? undefined : iso(respondedAt),
      rating: acceptedByStaff.has(ticket.no) ? undefined : ticket.rating?.toString(),
    };
    const values = new Map(ticket.fields?.map((one) => [one.key, one.text]));
    return [
      ...columns.map((name) => cells[name] ?? ''),
      ...[...custom.keys()].map((key) => values.get(key) ?? ''),
    ];
  };
  const headings = columns.map((name) => mailMessages(locale)(`ticketColumn.${name}`));
  return [[...headings, ...custom.values()], ...tickets.map(rowOf)];
};

const csvOf = (table: Value[][]): string =>
  dataCsv(
    table.map((row) =>
      row.map((one) => (typeof one === 'string' ? asText(one) : isoIn(one.timeZone)(one.at))),
    ),
  );

const workbookOf = async ([headings = [], ...rows]: Value[][]): Promise<Uint8Array<ArrayBuffer>> => {
  // Loaded on first use, to keep the start of intake short.
  const { xlsxOf } = await import('@perennial/feature-kit/report/tables');
  const cellOf = (one: Value) =>
    typeof one === 'string' ? text(one) : wallTime(new Date(one.at).toISOString(), one.timeZone);
  const sheet = {
    sheet: 'Tickets',
    columns: headings.map((_, i) => ({ width: columns[i] === 'title' ? 44 : 20 })),
    data: [headings.map((one) => heading(String(one))), ...rows.map((row) => row.map(cellOf))],
  };
  return xlsxOf([sheet]);
};

const types = {
  csv: 'text/csv; charset=utf-8',
  xlsx: xlsxType,
};

export const exportTableRoute: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/ticket-export/table',
    permission: 'ticket.read',
    summary: `Export up to ${maxRows} tickets as CSV or for Excel, with their custom fields`,
    tag: 'Ticket import and export',
    query: ticketFilters.extend({ format: z.enum(['csv', 'xlsx']).default('csv') }),
    response: '*/*',
    handle: async (c, { readQuery }) => {
      const { scope } = c.var;
      const { format, ...filter } = readQuery();
      const { items, nextCursor } = await store.tickets.list(scope, { ...filter, limit: maxRows });
      if (nextCursor)
        throw new DomainError('request.invalid', msg('ticket.exportTooLarge', { max: maxRows }));
      const table = await tableOf({ store, now }, scope, items, localeOf(c));
      await store.exports.note(scope, { what: 'tickets', format, rows: items.length });
      return c.body(format === 'csv' ? csvOf(table) : await workbookOf(table), 200, {
        'Content-Type': types[format],
        'Content-Disposition': `attachment; filename="tickets.${format}"`,
      });
    },
  });
};
