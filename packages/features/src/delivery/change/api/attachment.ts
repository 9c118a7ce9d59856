import { notFound } from '@perennial/domain/errors';
import { sendDownload } from '@perennial/feature-kit/http/download';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { findChange, tag } from './find.ts';

/** A customer owner signs the change, so they must be able to read its evidence. */
export const changeAttachmentRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/changes/:no/attachments/:sha256',
    permission: 'attachment.read',
    summary: 'Download a file of a change’s evidence',
    tag,
    response: '*/*',
    handle: async (c) => {
      const { scope } = c.var;
      const { no, sha256 } = c.req.param();
      const { evidence } = await findChange(store, scope, no);
      const isEvidence = evidence.some(({ attachments }) => attachments.includes(sha256));
      const file = isEvidence ? await store.attachments.get(scope, sha256) : undefined;
      if (!file) throw notFound(msg('attachment.notFound'));
      return sendDownload(c, file.bytes, file.meta.type, file.meta.name ?? `${no}-${sha256.slice(0, 8)}`);
    },
  });
};
