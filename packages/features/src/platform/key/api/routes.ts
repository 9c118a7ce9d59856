import { registerId } from '@perennial/domain/customers/register/schema';
import { DomainError, notFound } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { refusalOfKey } from '@perennial/domain/platform/access/keys';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { type Actor, isCustomerRole, type Role, roles } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { needReason } from '@perennial/service-kit/reason';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { ApiKey } from '@perennial/store/platform/key/port';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { auditPeriodField, auditPeriodOf } from '../../audit-grant/api/index.ts';
import { apiKeySchema, createdApiKeySchema } from './responses.ts';

const body = z
  .strictObject({
    name: z.string().trim().min(1).max(100),
    role: z.enum(roles),
    customer: registerId.optional(),
    person: registerId.optional(),
    channel: registerId
      .optional()
      .describe('A mail gateway. Its key has the role agent, and can only submit mail.'),
    period: auditPeriodField,
    expiresAt: z.iso.datetime({ offset: true }).transform((iso) => Date.parse(iso)),
  })
  .refine((k) => isCustomerRole(k.role) === (k.customer !== undefined), {
    path: ['customer'],
    ...rule('key.customer'),
  })
  .refine((k) => k.channel === undefined || (k.role === 'agent' && k.person === undefined), {
    path: ['channel'],
    ...rule('email.keyRole'),
  });

const view = ({ createdAt, expiresAt, revokedAt, authorised, tenant: _, ...key }: ApiKey) => ({
  ...key,
  authorised: authorised && { by: authorised.by, at: new Date(authorised.at).toISOString() },
  createdAt: new Date(createdAt).toISOString(),
  expiresAt: new Date(expiresAt).toISOString(),
  ...(revokedAt === undefined ? {} : { revokedAt: new Date(revokedAt).toISOString() }),
});

const yearMs = 366 * 86_400_000;

const checkCreator = (by: Actor, role: Role, person: string | undefined): void => {
  const refusal = refusalOfKey(by, { role, ...(person === undefined ? {} : { person }) });
  if (refusal?.code === 'role') throw new DomainError('auth.forbidden', refusal);
  if (refusal) throw invalid([{ path: refusal.code === 'self' ? '/person' : '/role', ...refusal }]);
};

export const keyRoutes: Routes = (app, { store, now }) => {
  const tag = 'API keys';
  route(app, {
    method: 'get',
    path: '/v1/keys',
    permission: 'key.manage',
    summary: 'List API keys, without their secrets',
    tag,
    response: list(apiKeySchema),
    handle: async (c, { respond }) => {
      return respond({ items: (await store.keys.list(c.var.scope)).map(view) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/keys',
    permission: 'key.manage',
    summary: 'Create an API key',
    description: 'The secret is returned only once. The key ends when its creator is deactivated.',
    tag,
    body,
    statuses: { 201: 'The key and its secret', 403: 'The caller may not create a key with this role' },
    response: createdApiKeySchema,
    handle: async (c, { readBody, respond }) => {
      const { customer, person, channel, period, ...grant } = await readBody();
      checkCreator(c.var.scope.actor, grant.role, person);
      if (grant.expiresAt <= now() || grant.expiresAt > now() + yearMs)
        throw invalid([{ path: '/expiresAt', code: 'range', ...msg('auditGrant.expiry') }]);
      if (customer !== undefined && !(await store.registers.get(c.var.scope, 'customers', customer)))
        throw invalid([{ path: '/customer', code: 'unknown', ...msg('customer.notFound', { customer }) }]);
      if (person !== undefined && !(await store.registers.get(c.var.scope, 'people', person)))
        throw invalid([{ path: '/person', code: 'unknown', ...msg('person.notFound', { person }) }]);
      const { tenant } = c.var.scope;
      if (channel !== undefined && !(await store.channels.open({ tenant, id: channel }, 'email-gateway')))
        throw invalid([{ path: '/channel', code: 'unknown', ...msg('email.noGateway', { id: channel }) }]);
      const { secret, key } = await store.keys.create(c.var.scope, {
        ...grant,
        ...auditPeriodOf(grant.role, period),
        ...(channel === undefined ? {} : { channel }),
        ...(customer === undefined ? {} : { customer }),
        ...(person === undefined ? {} : { person }),
      });
      return respond({ ...view(key), secret }, 201);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/keys/:id/rotate',
    permission: 'key.manage',
    summary: 'Rotate an API key, and take it over',
    description:
      'Revokes the key, and returns a new one with the same rights and expiry, whose creator is the caller. A customer’s owner must authorise it again.',
    tag,
    body: z.strictObject({ reason: reasonText }),
    statuses: { 201: 'The new key and its secret', 409: 'The key has ended, or cannot be rotated' },
    response: createdApiKeySchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const id = c.req.param('id');
      const old = (await store.keys.list(scope)).find((key) => key.id === id);
      if (!old) throw notFound(msg('key.notFound', { id }));
      const { reason } = await readBody();
      if (old.feed || old.setup) throw new DomainError('identity.conflict', msg('key.notRotatable', { id }));
      checkCreator(scope.actor, old.role, old.person);
      const { secret, key } = await store.keys.rotate(scope, id, reason);
      return respond({ ...view(key), secret }, 201);
    },
  });
  route(app, {
    method: 'delete',
    path: '/v1/keys/:id',
    permission: 'key.manage',
    summary: 'Revoke an API key',
    tag,
    reason: 'always',
    response: apiKeySchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const id = c.req.param('id');
      const absent = () => notFound(msg('key.notFound', { id }));
      if (!(await store.keys.list(scope)).some((key) => key.id === id)) throw absent();
      const key = await store.keys.revoke(scope, id, needReason(c, msg('reason.keyRevoked', { id })));
      if (!key) throw absent();
      return respond(view(key));
    },
  });
};
