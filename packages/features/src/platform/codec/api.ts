/** Temporal UI and the `temporal` command ask here to show payloads in clear and to send encrypted ones. */

import { DomainError } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { guarded } from '@perennial/store/core/outage';
import { sealPayload } from '@perennial/temporal/codec/seal';
import { fromWire, toWire } from '@perennial/temporal/codec/wire';
import { bodyLimit } from 'hono/body-limit';
import type { Routes } from '../../api-deps.ts';
import { codecBody, codecBytes, namespaceOf } from './api/body.ts';
import { openAll } from './api/open.ts';
import { payloadsSchema } from './api/responses.ts';

const tag = 'Codec';

export const routes: Routes = (app, { store }) => {
  const ring = guarded({
    active: async (tenant: string) => store.dataKeys.active(tenant),
    find: async (id: string) => store.dataKeys.find(id),
  });
  const onError = () => {
    throw new DomainError('request.tooLarge', msg('codec.tooLarge', { bytes: codecBytes }));
  };
  app.use('/codec/*', bodyLimit({ maxSize: codecBytes, onError }));
  route(app, {
    method: 'get',
    path: '/codec/access',
    permission: 'codec.decode',
    summary: 'Check that the caller may read workflows',
    description: 'For a reverse proxy that puts Temporal UI behind sign-in (forward authentication).',
    tag,
    statuses: { 204: 'The caller may decrypt workflow payloads' },
    response: null,
    handle: async (c) => c.body(null, 204),
  });
  route(app, {
    method: 'post',
    path: '/codec/decode',
    permission: 'codec.decode',
    summary: 'Decrypt workflow payloads',
    description: 'Needs the header X-Namespace. Each request writes an audit event.',
    tag,
    body: codecBody,
    statuses: {
      200: 'The payloads, in request order',
      404: 'A key belongs to another vendor. Nothing was decrypted',
    },
    response: payloadsSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const namespace = namespaceOf(c.req.header('X-Namespace'));
      const sent = (await readBody()).payloads;
      const { payloads, keys } = await openAll(ring, scope.tenant, sent);
      await store.decodes.note(scope, { namespace, payloads: sent.length, keys });
      c.header('Cache-Control', 'no-store');
      return respond({ payloads });
    },
  });
  route(app, {
    method: 'post',
    path: '/codec/encode',
    permission: 'codec.encode',
    summary: 'Encrypt workflow payloads',
    description: 'Uses the vendor’s newest key. Needs the header X-Namespace.',
    tag,
    body: codecBody,
    statuses: { 200: 'The payloads, in request order' },
    response: payloadsSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      namespaceOf(c.req.header('X-Namespace'));
      const { payloads } = await readBody();
      const key = await ring.active(scope.tenant);
      return respond({ payloads: payloads.map((wire) => toWire(sealPayload(fromWire(wire), key))) });
    },
  });
};
