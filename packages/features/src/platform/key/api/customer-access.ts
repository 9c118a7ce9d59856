/** What can act in the name of a customer's people, for the customer's owner to see and decide. */
import { DomainError, notFound } from '@perennial/domain/errors';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { accountChangeSchema } from '@perennial/feature-kit/http/schemas';
import { msg } from '@perennial/messages/message';
import { model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { nameOf } from '../../people/actions/name-of.ts';
import { apiKeySchema } from './responses.ts';

const tag = 'API keys';
const body = z.strictObject({ authorised: z.boolean(), reason: reasonText });

const accessSchema = model('CustomerAccess', {
  keys: z.array(apiKeySchema),
  accountChanges: z.array(accountChangeSchema).describe('The newest 200'),
  names: z.record(z.string(), z.string()).describe('Of the people, by ID'),
});

export const customerAccessRoutes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/customer-access',
    permission: 'key.authorise',
    summary: 'List your organisation’s API keys, and the vendor’s changes to its accounts',
    tag,
    response: accessSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const keys = (await store.keys.list(scope)).filter(
        ({ customer, revokedAt, expiresAt }) =>
          customer === scope.customer && revokedAt === undefined && expiresAt > now(),
      );
      const accountChanges = await store.identity.accountChanges(scope);
      const people = new Set([...keys, ...accountChanges].flatMap(({ person }) => person ?? []));
      const names = await Promise.all(
        [...people].map(async (id) => [id, await nameOf(store, scope, id)] as const),
      );
      return respond({ keys, accountChanges, names: Object.fromEntries(names) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/keys/:id/authorisation',
    permission: 'key.authorise',
    summary: 'Allow or forbid an API key to act in its person’s name',
    description: 'Needs the sign-in of the customer’s owner. Records of such acts name the key.',
    tag,
    body,
    response: apiKeySchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const id = c.req.param('id');
      const { authorised, reason } = await readBody();
      if (scope.key) throw new DomainError('auth.forbidden', msg('key.signInRequired'));
      const key = await store.keys.authorise(scope, id, authorised, reason);
      if (!key) throw notFound(msg('key.notFound', { id }));
      return respond(key);
    },
  });
};
