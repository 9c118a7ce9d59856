import { DomainError } from '@perennial/domain/errors';
import { isWithinPeriod } from '@perennial/domain/platform/access/period';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { isProgram, mediaTypeOf } from './actions/media-type.ts';
import { findAttachment, noAttachment, sendAttachment } from './api/index.ts';
import { attachmentSchema } from './api/responses.ts';

const query = z.strictObject({ name: z.string().trim().min(1).max(200).optional() });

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
      if (c.var.scope.customer !== undefined) throw noAttachment();
      const file = await findAttachment(store, c.var.scope, c.req.param('sha256'));
      if (!isWithinPeriod(c.var.scope, file.meta.createdAt)) throw noAttachment();
      return sendAttachment(c, file);
    },
  });
};
