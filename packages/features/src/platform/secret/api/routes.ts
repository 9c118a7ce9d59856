/** Passwords and addresses that sites, migrations and upgrades name as `secret:NAME`. They go in and never come out. */

import { engineOfUrl, isDatabaseUrl } from '@perennial/domain/delivery/site-data/database-url';
import { notFound } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { reasonIfChanged } from '@perennial/domain/platform/reason/schema';
import { msg } from '@perennial/messages/message';
import { needReason } from '@perennial/service-kit/reason';
import { instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { NamedSecret } from '@perennial/store/platform/secret/port';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';

const tag = 'Secrets';

/** Names as the site register takes them. */
const secretBody = z.strictObject({
  name: z.string().regex(/^[A-Z][A-Z0-9_]{0,62}$/, rule('secret.nameFormat')),
  value: z
    .string()
    .min(1, rule('input.notEmpty'))
    .max(16_384, rule('input.maxLength', { max: 16_384 }))
    .refine((text) => !engineOfUrl(text) || isDatabaseUrl(text), rule('secret.databaseUrl')),
  reason: reasonIfChanged,
});

const view = ({ name, createdAt, by }: NamedSecret) => ({
  name,
  createdAt: new Date(createdAt).toISOString(),
  by,
});

const secretSchema = model('Secret', { name: z.string(), createdAt: instant, by: z.string() });

export const secretRoutes: Routes = (app, { store }) => {
  route(app, {
    method: 'get',
    path: '/v1/secrets',
    permission: 'secret.manage',
    summary: 'List secret names',
    description: 'Values are never returned.',
    tag,
    response: list(secretSchema),
    handle: async (c, { respond }) => {
      return respond({ items: (await store.secrets.list(c.var.scope)).map(view) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/secrets',
    record: 'secret/*',
    permission: 'secret.manage',
    summary: 'Store a secret',
    description: 'Replacing a value needs a reason.',
    tag,
    body: secretBody,
    statuses: { 201: 'The secret was created', 200: 'The secret was replaced' },
    response: secretSchema,
    handle: async (c, { readBody, respond }) => {
      const { reason, ...secret } = await readBody();
      const put = await store.secrets.put(c.var.scope, { ...secret, reason });
      return respond(view(put), put.rev === 1 ? 201 : 200);
    },
  });
  route(app, {
    method: 'delete',
    path: '/v1/secrets/:name',
    record: 'secret/:name',
    permission: 'secret.manage',
    summary: 'Delete a secret',
    description: 'Steps that use it will fail.',
    tag,
    reason: 'always',
    response: secretSchema,
    handle: async (c, { respond }) => {
      const name = c.req.param('name');
      const reason = needReason(c, msg('reason.secretRemoved', { name }));
      const deleted = await store.secrets.remove(c.var.scope, name, reason);
      if (!deleted) throw notFound(msg('secret.notFound', { name }));
      return respond(view(deleted));
    },
  });
};
