import { type FieldFault, notFound } from '@perennial/domain/errors';
import { exchangeTicketOf } from '@perennial/domain/ticket-import/export';
import { exchangeTicket, importRequestOf, maxBatchTickets } from '@perennial/domain/ticket-import/schema';
import { localized } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import { readBody, readQuery } from '@perennial/service-kit/body';
import { localeOf } from '@perennial/service-kit/language';
import { list, model, page } from '@perennial/service-kit/response';
import { fieldErrorSchema, route } from '@perennial/service-kit/route';
import { importTickets } from '@perennial/use-cases/ticket-import/import-tickets';
import { z } from 'zod';
import type { Routes } from '../../deps.ts';

const resultSchema = model('TicketImportResult', {
  outcome: z
    .enum(['closed', 'open', 'existing', 'failed'])
    .describe('`closed` and `open`: imported as such. `existing`: imported earlier, and left unchanged.'),
  no: z.string().optional().describe('Absent for a failed ticket, and for a new one in a dry run'),
  errors: z.array(fieldErrorSchema),
  warnings: z.array(fieldErrorSchema),
});

/** Each ticket is validated separately, so that a bad one does not fail the request. */
const importRequest = importRequestOf(z.unknown());

const exportQuery = z.strictObject({
  limit: z.coerce.number().int().min(1).max(maxBatchTickets).default(200),
  cursor: z.string().max(200).optional(),
});

export const ticketImportRoutes: Routes = (app, deps) => {
  const { store } = deps;
  const tag = 'Ticket import and export';
  route(app, {
    method: 'post',
    path: '/v1/tickets/import',
    permission: 'ticket.import',
    summary: 'Import tickets from another system',
    description: 'Returns one result per ticket, in their order. Safe to repeat. Upload attachments first.',
    tag,
    body: importRequestOf(exchangeTicket),
    response: list(resultSchema),
    handle: async (c) => {
      const results = await importTickets(deps, c.var.scope, await readBody(c, importRequest));
      const translate = (faults: FieldFault[]): FieldFault[] =>
        faults.map((fault) => localized(fault, localeOf(c)));
      return c.json({
        items: results.map((one) => ({
          ...one,
          errors: translate(one.errors),
          warnings: translate(one.warnings),
        })),
      });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/ticket-export',
    permission: 'ticket.export',
    summary: 'Export tickets with their messages, oldest first',
    description: 'Includes internal notes. Each page is recorded in the audit trail.',
    tag,
    query: exportQuery,
    response: page(exchangeTicket),
    handle: async (c) => {
      const { scope } = c.var;
      const { items, ...more } = await store.ticketImports.exportPage(scope, readQuery(c, exportQuery));
      await store.exports.note(scope, { what: 'tickets', format: 'json', rows: items.length });
      return c.json({ items: items.map(exchangeTicketOf), ...more });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/ticket-export/attachments/:sha256',
    permission: 'ticket.export',
    summary: 'Download an attachment of an exported ticket',
    tag,
    response: 'application/octet-stream',
    handle: async (c) => {
      const file = await store.attachments.get(c.var.scope, c.req.param('sha256'));
      if (!file) throw notFound(msg('attachment.notFound'));
      return c.body(new Uint8Array(file.bytes), 200, {
        'Content-Type': 'application/octet-stream',
        'Content-Disposition': 'attachment',
      });
    },
  });
};
