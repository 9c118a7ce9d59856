import { partQuery } from '@perennial/domain/delivery/migration/upload/schema';
import { notFound } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { msg } from '@perennial/messages/message';
import { instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';

const tag = 'Migrations';

const fileSchema = model('MigrationUpload', {
  id: z.string(),
  upload: z.string(),
  name: z.string(),
  bytes: z.number(),
  received: z.number(),
  sha256: z.string().optional().describe('Present once the file is complete'),
  uploadedAt: instant,
});
const filesSchema = list(fileSchema);
const removeBody = closed({ reason: reasonText });

export const uploadRoutes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/migration-uploads',
    permission: 'migration.plan',
    summary: 'List the files that were uploaded as sources',
    tag,
    response: filesSchema,
    handle: async (c, { respond }) => respond({ items: await store.sourceUploads.list(c.var.scope.tenant) }),
  });
  route(app, {
    method: 'post',
    path: '/v1/migration-uploads',
    permission: 'migration.plan',
    summary: 'Upload a part of a source file',
    description:
      'Send parts of 4 MiB in order. A file has at most 4 GiB, and replaces one of its name. A plan reads the files of an upload as `upload:NAME`.',
    tag,
    query: partQuery,
    body: z.string().meta({ format: 'binary' }),
    bodyType: 'application/octet-stream',
    response: fileSchema,
    handle: async (c, { readQuery, respond }) => {
      const part = readQuery();
      const data = Buffer.from(await c.req.arrayBuffer());
      return respond(await store.sourceUploads.putPart(c.var.scope, part, data));
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/migration-uploads/:id/remove',
    permission: 'migration.plan',
    summary: 'Delete the files of an upload',
    tag,
    body: removeBody,
    reason: 'always',
    response: filesSchema,
    handle: async (c, { readBody, respond }) => {
      const upload = c.req.param('id');
      const { reason } = await readBody();
      const items = await store.sourceUploads.remove(c.var.scope, upload, reason);
      if (items.length === 0) throw notFound(msg('upload.notFound', { upload }));
      return respond({ items });
    },
  });
};
