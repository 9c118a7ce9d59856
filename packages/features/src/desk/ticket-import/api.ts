import { registerId } from '@perennial/domain/customers/register/id';
import { exchangeTicketOf } from '@perennial/domain/desk/ticket-import/export';
import {
  exchangeTicket,
  importRequestOf,
  maxBatchTickets,
  newImportId,
} from '@perennial/domain/desk/ticket-import/schema';
import { type FieldFault, notFound } from '@perennial/domain/errors';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { requireReason } from '@perennial/domain/platform/reason/wanted';
import { localized } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import { readBody } from '@perennial/service-kit/body';
import { localeOf } from '@perennial/service-kit/language';
import { instant, list, model, page } from '@perennial/service-kit/response';
import { fieldErrorSchema, route } from '@perennial/service-kit/route';
import { fileOptions } from '@perennial/tabular/read-table';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { importSheet } from './actions/import-sheet.ts';
import { importTickets } from './actions/import-tickets.ts';
import { withdrawImport } from './actions/withdraw.ts';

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

const importSchema = model('TicketImport', {
  id: z.string(),
  sources: z.array(z.string()),
  at: instant,
  tickets: z.number(),
});

const withdrawalBody = z.strictObject({
  importId: registerId,
  dryRun: z.boolean().optional(),
  reason: reasonText.optional().describe('Required, except for a dry run'),
});

const withdrawalSchema = model('TicketImportWithdrawal', {
  deleted: z.number(),
  cancelled: z.number(),
  remaining: z.number().describe('Repeat the request until this is 0'),
});

const exportQuery = z.strictObject({
  limit: z.coerce.number().int().min(1).max(maxBatchTickets).default(200),
  cursor: z.string().max(200).optional(),
});

export const routes: Routes = (app, deps) => {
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
    response: list(resultSchema).extend({ importId: z.string() }),
    handle: async (c, { respond }) => {
      const { importId = newImportId(), ...request } = await readBody(c, importRequest);
      const results = await importTickets(deps, c.var.scope, { ...request, importId });
      const translate = (faults: FieldFault[]): FieldFault[] =>
        faults.map((fault) => localized(fault, localeOf(c)));
      return respond({
        importId,
        items: results.map((one) => ({
          ...one,
          errors: translate(one.errors),
          warnings: translate(one.warnings),
        })),
      });
    },
  });

  route(app, {
    method: 'post',
    path: '/v1/ticket-sheets/import',
    permission: 'ticket.import',
    summary: 'Import tickets from a CSV or Excel file',
    description: 'Up to 10,000 rows, without attachments. One invalid row rejects the file. Safe to repeat.',
    tag,
    query: z.strictObject({
      dryRun: z.stringbool().default(false),
      source: z.string().min(1).max(100).optional(),
      ...fileOptions,
    }),
    body: z.string(),
    bodyType: 'text/csv',
    response: model('TicketSheetImport', {
      importId: z.string().optional(),
      closed: z.int(),
      open: z.int(),
      existing: z.int(),
      warnings: z.array(fieldErrorSchema),
    }),
    handle: async (c, { readQuery, respond }) =>
      respond(await importSheet(deps, c.var.scope, new Uint8Array(await c.req.arrayBuffer()), readQuery())),
  });
  route(app, {
    method: 'get',
    path: '/v1/ticket-imports',
    permission: 'ticket.import',
    summary: 'List the newest 200 imports',
    tag,
    response: list(importSchema),
    handle: async (c, { respond }) =>
      respond({
        items: await store.ticketImports.list(c.var.scope),
      }),
  });
  route(app, {
    method: 'post',
    path: '/v1/ticket-imports/withdraw',
    permission: 'ticket.import',
    summary: 'Withdraw an import',
    description:
      'Deletes the tickets that were imported as closed, and cancels the open ones. The file can then be imported again.',
    tag,
    body: withdrawalBody,
    statuses: {
      200: 'What was done, or would be in a dry run',
      409: 'A ticket has been worked on or is referred to',
    },
    response: withdrawalSchema,
    handle: async (c, { readBody, respond }) => {
      const { importId, dryRun, reason } = await readBody();
      if (!dryRun) requireReason(reason, msg('ticketImport.withdrawal', { id: importId }));
      return respond(await withdrawImport(deps, c.var.scope, importId, dryRun ? undefined : reason));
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
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const { items, ...more } = await store.ticketImports.exportPage(scope, readQuery());
      await store.exports.note(scope, { what: 'tickets', format: 'json', rows: items.length });
      const tickets = items.map(async ({ record, ...exported }) => {
        const attachmentNames = record.attachmentNames ?? {};
        return exchangeTicketOf({ ...exported, record: { ...record, attachmentNames } });
      });
      return respond({ items: await Promise.all(tickets), ...more });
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
