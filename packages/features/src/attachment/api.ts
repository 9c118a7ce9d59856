import { isWithinPeriod } from '@perennial/domain/access/period';
import { DomainError, notFound } from '@perennial/domain/errors';
import { sendDownload } from '@perennial/feature-kit/http/download';
import { dateText } from '@perennial/messages/format/time';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { msg } from '@perennial/messages/message';
import type { AppEnv } from '@perennial/service-kit/app-env';
import { invalid } from '@perennial/service-kit/problem';
import { route } from '@perennial/service-kit/route';
import type { Context } from 'hono';
import { z } from 'zod';
import type { Routes } from '../api-deps.ts';
import { findTicket } from '../ticket/api/index.ts';
import { isProgram, mediaTypeOf } from './actions/media-type.ts';
import { attachmentSchema } from './api/responses.ts';

const query = z.strictObject({ name: z.string().trim().min(1).max(200).optional() });

const missing = (): DomainError => notFound(msg('attachment.notFound'));

export const routes: Routes = (app, { store }) => {
  const tag = 'Attachments';
  route(app, {
    method: 'post',
    path: '/v1/attachments',
    permission: 'attachment.write',
    summary: 'Upload an attachment',
    description:
      'At most 25 MB. Refer to it by its SHA-256 hash when opening a ticket or writing a message. Customers can refer only to their own uploads.',
    tag,
    query,
    body: z.string().meta({ format: 'binary' }),
    bodyType: 'application/octet-stream',
    statuses: { 201: 'The hash, size and media type' },
    response: attachmentSchema,
    handle: async (c, { readQuery, respond }) => {
      const { name } = readQuery();
      const bytes = new Uint8Array(await c.req.arrayBuffer());
      if (bytes.length === 0) throw invalid([{ path: '', code: 'empty', ...msg('attachment.empty') }]);
      const type = await mediaTypeOf(bytes);
      if (isProgram(type))
        throw new DomainError('request.unsupportedMedia', msg('attachment.executable', { type }));
      const meta = await store.attachments.put(c.var.scope, {
        bytes,
        type,
        ...(name === undefined ? {} : { name }),
      });
      return respond({ ...meta, createdAt: new Date(meta.createdAt).toISOString() }, 201);
    },
  });
  const find = async (c: Context<AppEnv>, sha256: string) => {
    const file = await store.attachments.get(c.var.scope, sha256);
    if (file) return file;
    const removedAt = await store.retention.removedAt(c.var.scope.tenant, sha256);
    throw removedAt
      ? notFound(msg('attachment.purged', { date: dateText(removedAt, defaultTimeZone) }))
      : missing();
  };
  const send = (
    c: Context<AppEnv>,
    file: Awaited<ReturnType<typeof find>>,
    name = file.meta.name,
  ): Response => sendDownload(c, file.bytes, file.meta.type, name ?? file.meta.sha256);
  route(app, {
    method: 'get',
    path: '/v1/attachments/:sha256',
    permission: 'attachment.read',
    summary: 'Download an attachment',
    description: 'Customers download through the ticket.',
    tag,
    response: '*/*',
    handle: async (c) => {
      // Files belong to the vendor as a whole: only a ticket says which customer may see one.
      if (c.var.scope.customer !== undefined) throw missing();
      const file = await find(c, c.req.param('sha256'));
      if (!isWithinPeriod(c.var.scope, file.meta.createdAt)) throw missing();
      return send(c, file);
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/attachments/:sha256',
    permission: 'attachment.read',
    summary: 'Download an attachment of a ticket or of one of its messages',
    description: 'Customers cannot download the attachments of internal notes.',
    tag,
    response: '*/*',
    handle: async (c) => {
      const { record } = await findTicket(store, c.var.scope, c.req.param('no'));
      const sha256 = c.req.param('sha256');
      if (record.attachments.includes(sha256))
        return send(c, await find(c, sha256), record.attachmentNames?.[sha256]);
      const attached = await store.tickets.attachment(c.var.scope, record.no, sha256);
      if (!attached) throw missing();
      return send(c, await find(c, sha256), attached.name);
    },
  });
};
