/** Who signs in by a provider of its own organisation: which providers there are. What anybody may do is granted here. */

import { type FieldFault, notFound } from '@perennial/domain/errors';
import { destinationOf } from '@perennial/domain/platform/net/destination';
import {
  type IdentityProvider,
  type ProviderDraft,
  providerBody,
  providerName,
} from '@perennial/domain/platform/people/provider';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { needReason } from '@perennial/service-kit/reason';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { IntakeDeps, Routes } from '../../../../api-deps.ts';
import { identityProviderSchema } from '../responses.ts';

const tag = 'Identity providers';
const body = providerBody.extend({ reason: reasonText });

const view = (self: string, { tenant: _, changedAt, ...provider }: IdentityProvider) => {
  const signIn = new URL(`/auth/oidc/${provider.id}`, self).href;
  return {
    ...provider,
    changedAt: new Date(changedAt).toISOString(),
    // What the provider has to be told, and where people begin.
    links: { signIn, redirectUri: `${signIn}/callback` },
  };
};

const faultsOf = async (
  { store, webhookAllow = [] }: IntakeDeps,
  scope: Scope,
  { issuer, clientSecret, customer }: ProviderDraft,
): Promise<FieldFault[]> => {
  const found = destinationOf(issuer, webhookAllow, 'PERENNIAL_WEBHOOK_ALLOW');
  const name = clientSecret.replace(/^secret:/, '');
  const secrets = await store.secrets.list(scope);
  const known =
    customer === undefined || (await store.registers.get(scope, 'customers', customer)) !== undefined;
  return [
    ...('fault' in found ? [{ path: '/issuer', code: found.code, ...found.fault }] : []),
    ...(secrets.some((one) => one.name === name)
      ? []
      : [
          {
            path: '/clientSecret',
            code: 'unknown',
            ...msg('secret.addFirst', { name }),
          },
        ]),
    ...(known
      ? []
      : [{ path: '/customer', code: 'unknown', ...msg('customer.notFound', { customer: customer ?? '' }) }]),
  ];
};

export const identityProviderRoutes: Routes = (app, deps) => {
  const { store, urls } = deps;
  const { providers } = store.identity;
  const permission = 'identity-provider.manage';
  route(app, {
    method: 'get',
    path: '/v1/identity-providers',
    permission,
    summary: 'List identity providers and their sign-in URLs',
    tag,
    response: list(identityProviderSchema),
    handle: async (c, { respond }) =>
      respond({ items: (await providers.list(c.var.scope)).map((one) => view(urls.self, one)) }),
  });
  route(app, {
    method: 'put',
    path: '/v1/identity-providers/:name',
    record: 'identity-provider/:name',
    permission,
    summary: 'Add or update an OpenID Connect provider',
    tag,
    body,
    reason: 'always',
    response: identityProviderSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { reason: why, ...draft } = await readBody();
      const named = providerName.safeParse(c.req.param('name'));
      const faults: FieldFault[] = named.success
        ? []
        : [{ path: '/name', code: 'pattern', ...msg('input.id') }];
      faults.push(...(await faultsOf(deps, scope, draft)));
      if (faults.length > 0 || !named.success) throw invalid(faults);
      return respond(
        view(urls.self, await providers.put(scope, { ...draft, name: named.data, reason: why })),
      );
    },
  });
  route(app, {
    method: 'delete',
    path: '/v1/identity-providers/:name',
    record: 'identity-provider/:name',
    permission,
    summary: 'Remove an identity provider',
    description: 'Existing sessions stay valid.',
    tag,
    reason: 'always',
    response: identityProviderSchema,
    handle: async (c, { respond }) => {
      const name = c.req.param('name');
      const reason = needReason(c, msg('reason.providerRemoved', { name }));
      const removed = await providers.remove(c.var.scope, name, reason);
      if (!removed) throw notFound(msg('provider.notFound', { name }));
      return respond(view(urls.self, removed));
    },
  });
};
