/** Uploads of the files that a release lists. */

import { deliveredArtefact } from '@perennial/domain/delivery/release/artefacts';
import { artefactLimits } from '@perennial/domain/delivery/release/rules';
import { invalidField, notFound } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findRelease, tag } from './find.ts';

const size = z.coerce.number().int().min(0).max(artefactLimits.bytes);
const query = z.strictObject({
  sha256: deliveredArtefact.shape.sha256,
  bytes: size.describe('Of the whole file'),
  offset: size.default(0),
});

const uploadSchema = model('ArtefactUpload', {
  name: z.string(),
  sha256: z.string(),
  received: z.number(),
  complete: z.boolean(),
});

export const artefactRoutes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/releases/:id/artefacts',
    permission: 'release.read',
    summary: 'List a release’s artefacts, and how much of each is uploaded',
    tag,
    response: z.object({ items: z.array(uploadSchema) }),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { artefacts } = await findRelease(store, scope, c.req.param('id'));
      const items = await Promise.all(
        artefacts.map(async ({ name, sha256 }) => ({
          name,
          sha256,
          ...(await store.artefacts.upload(scope.tenant, sha256)),
        })),
      );
      return respond({ items });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/releases/:id/artefacts',
    permission: 'release.write',
    summary: 'Upload a part of an artefact',
    description:
      'Send parts of 4 MiB in order, from `received` on. A file has at most 4 GiB. Its hash is checked with the last part.',
    tag,
    query,
    body: z.string().meta({ format: 'binary' }),
    bodyType: 'application/octet-stream',
    response: uploadSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const id = c.req.param('id');
      const { artefacts } = await findRelease(store, scope, id);
      const { sha256, bytes, offset } = readQuery();
      const name = artefacts.find((one) => one.sha256 === sha256)?.name;
      if (name === undefined) throw notFound(msg('release.noSuchArtefact', { id, sha256 }));
      if (!deliveredArtefact.shape.name.safeParse(name).success)
        throw invalidField('/name', 'format', msg('release.artefactName'));
      const data = Buffer.from(await c.req.arrayBuffer());
      return respond({
        name,
        sha256,
        ...(await store.artefacts.putPart(scope, { name, sha256, bytes }, offset, data)),
      });
    },
  });
};
