/** Who may read as an auditor: given by an administrator to somebody else, for a period and until an instant. */

import { type DomainError, notFound } from '@perennial/domain/errors';
import { type AuditGrant, grantFaults, isInForce } from '@perennial/domain/platform/access/auditor';
import { auditGrantBody } from '@perennial/domain/platform/access/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { iso } from '@perennial/domain/time/iso';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { needReason } from '@perennial/service-kit/reason';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../api-deps.ts';
import type { Store } from '../../store.ts';
import { auditGrantSchema } from './api/responses.ts';

const tag = 'Auditor access';

const view = (grant: AuditGrant, now: number) => {
  const { tenant: _, from, to, createdAt, expiresAt, revokedAt, ...shown } = grant;
  return {
    ...shown,
    from: iso(from),
    to: iso(to),
    createdAt: iso(createdAt),
    expiresAt: iso(expiresAt),
    ...(revokedAt === undefined ? {} : { revokedAt: iso(revokedAt) }),
    inForce: isInForce(grant, now),
  };
};

/** A person of the register, or a key of the role that names none. */
const isKnown = async ({ registers, keys }: Store, scope: Scope, id: string): Promise<boolean> =>
  (await registers.get(scope, 'people', id)) !== undefined ||
  (await keys.list(scope)).some(({ id: key, role }) => key === id && role === 'auditor');

const absent = (id: string): DomainError => notFound(msg('auditGrant.notFound', { id }));

export const routes: Routes = (app, { store, now }) => {
  const { auditGrants } = store;
  route(app, {
    method: 'get',
    path: '/v1/audit-grants',
    permission: 'auditor.grant',
    summary: 'List auditor grants',
    description: 'Includes expired ones. `inForce` marks the active ones.',
    tag,
    response: list(auditGrantSchema),
    handle: async (c, { respond }) =>
      respond({ items: (await auditGrants.list(c.var.scope)).map((grant) => view(grant, now())) }),
  });
  route(app, {
    method: 'post',
    path: '/v1/audit-grants',
    permission: 'auditor.grant',
    summary: 'Grant an auditor temporary read or export access',
    description: 'You cannot grant access to yourself.',
    tag,
    body: auditGrantBody,
    statuses: { 201: 'The grant' },
    response: auditGrantSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const draft = await readBody();
      const faults = grantFaults(draft, scope.actor.id, now());
      if (faults.length > 0) throw invalid(faults);
      if (!(await isKnown(store, scope, draft.person))) {
        const message = msg('auditGrant.unknownHolder', { person: draft.person });
        throw invalid([{ path: '/person', code: 'unknown', ...message }]);
      }
      return respond(view(await auditGrants.create(scope, draft), now()), 201);
    },
  });
  route(app, {
    method: 'delete',
    path: '/v1/audit-grants/:id',
    permission: 'auditor.grant',
    summary: 'Revoke an auditor grant',
    tag,
    reason: 'always',
    response: auditGrantSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const id = c.req.param('id');
      if (!(await auditGrants.get(scope, id))) throw absent(id);
      const grant = await auditGrants.revoke(scope, id, needReason(c, msg('reason.grantRevoked', { id })));
      if (!grant) throw absent(id);
      return respond(view(grant, now()));
    },
  });
};
