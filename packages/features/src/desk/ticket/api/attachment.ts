import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { findAttachment, noAttachment, sendAttachment } from '../../../platform/attachment/api/index.ts';
import { findTicket } from './find.ts';

export const attachmentRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/tickets/:no/attachments/:sha256',
    permission: 'attachment.read',
    summary: 'Download an attachment of a ticket or of one of its messages',
    description: 'Customers cannot download the attachments of internal notes.',
    tag: 'Attachments',
    response: '*/*',
    handle: async (c) => {
      const { record } = await findTicket(store, c.var.scope, c.req.param('no'));
      const sha256 = c.req.param('sha256');
      const attached = record.attachments.includes(sha256)
        ? { name: record.attachmentNames?.[sha256] }
        : await store.tickets.attachment(c.var.scope, record.no, sha256);
      if (!attached) throw noAttachment();
      return sendAttachment(c, await findAttachment(store, c.var.scope, sha256), attached.name);
    },
  });
};
