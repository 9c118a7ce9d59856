/** The own passkeys: which there are, what they are called, and their end. */

import { type DomainError, notFound } from '@perennial/domain/errors';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { msg } from '@perennial/messages/message';
import { needReason } from '@perennial/service-kit/reason';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import { passkeySchema } from '../responses.ts';
import type { AuthRoutes } from './auth-routes.ts';
import { mailOf, passkeyOwner } from './passkey-owner.ts';
import { passkeyName } from './passkey-register.ts';
import { passkeyView } from './passkey-view.ts';

const renameBody = z.strictObject({ name: passkeyName, reason: reasonText });

const absent = (id: string): DomainError => notFound(msg('account.passkeyNotFound', { id }));

export const passkeyRoutes: AuthRoutes = (app, deps) => {
  const { store, identity } = deps;
  const { passkeys } = store.identity;
  const tag = 'Passkeys';
  const permission = { public: 'judged by the session; a passkey is its own account’s' };
  route(app, {
    method: 'get',
    path: '/auth/passkeys',
    permission,
    summary: 'List your passkeys',
    tag,
    response: list(passkeySchema),
    handle: async (c, { respond }) => {
      const { tenant, person, account } = (await passkeyOwner(c, deps)).session;
      const all = await passkeys.ofPerson(tenant, person);
      return respond({ items: all.filter((one) => one.account === account).map(passkeyView) });
    },
  });
  route(app, {
    method: 'patch',
    path: '/auth/passkeys/:id',
    permission,
    summary: 'Rename a passkey',
    tag,
    body: renameBody,
    reason: 'always',
    response: passkeySchema,
    handle: async (c, { readBody, respond }) => {
      const { session, cause } = await passkeyOwner(c, deps);
      const { name, reason } = await readBody();
      const id = c.req.param('id');
      const renamed = await passkeys.rename(cause, session.account, id, { name, reason });
      if (!renamed) throw absent(id);
      return respond(passkeyView(renamed));
    },
  });
  route(app, {
    method: 'delete',
    path: '/auth/passkeys/:id',
    permission,
    summary: 'Remove a passkey',
    description: 'An account’s last second factor cannot be removed.',
    tag,
    reason: 'always',
    response: passkeySchema,
    handle: async (c, { respond }) => {
      const owner = await passkeyOwner(c, deps);
      const { account } = owner.session;
      const id = c.req.param('id');
      const reason = needReason(c, msg('reason.passkeyRemoved', { id }));
      const needsAnother = (await identity.accounts.totpSecret(account)) === undefined;
      const how = { reason, needsAnother, mail: await mailOf(deps, owner) };
      const removed = await passkeys.remove(owner.cause, account, id, how);
      if (!removed) throw absent(id);
      return respond(passkeyView(removed));
    },
  });
};
