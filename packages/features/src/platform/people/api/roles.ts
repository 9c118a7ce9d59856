/** Which roles a person holds: granted for a time, with a reason, and revoked at once. */

import { notFound } from '@perennial/domain/errors';
import { overlapsPeriod } from '@perennial/domain/platform/access/period';
import type { RoleGrant } from '@perennial/domain/platform/people/roles';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { isCustomerRole, roles } from '@perennial/domain/scope/rules';
import { iso } from '@perennial/domain/time/iso';
import { isoInstant } from '@perennial/domain/time/schema';
import { msg } from '@perennial/messages/message';
import { invalid } from '@perennial/service-kit/problem';
import { list } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { auditPeriodField, auditPeriodOf } from '../../audit-grant/api/index.ts';
import { findPerson } from './find.ts';
import { roleGrantSchema } from './responses.ts';

const grantBody = z.strictObject({
  role: z.enum(roles),
  from: isoInstant.optional(),
  expiresAt: isoInstant,
  period: auditPeriodField,
  reason: reasonText,
});
const revokeBody = z.strictObject({ reason: reasonText });
const longestMs = 366 * 86_400_000;

export const viewOfGrant = ({ from, expiresAt, revokedAt, ...grant }: RoleGrant) => ({
  ...grant,
  from: iso(from),
  expiresAt: iso(expiresAt),
  ...(revokedAt === undefined ? {} : { revokedAt: iso(revokedAt) }),
});

export const peopleRoleRoutes: Routes = (app, { store, now }) => {
  const tag = 'People';
  const { grants, notifiedRoles } = store.identity;
  route(app, {
    method: 'get',
    path: '/v1/people/:id/roles',
    permission: 'person.read',
    summary: 'List a person’s role grants, including expired ones',
    tag,
    response: list(roleGrantSchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { id } = await findPerson(store, scope, c.req.param('id'));
      const found = await grants.ofPerson(scope, id);
      const shown = found.filter(({ from, expiresAt }) => overlapsPeriod(scope, from, expiresAt));
      return respond({ items: shown.map(viewOfGrant) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/people/:id/roles',
    permission: 'person.manage',
    summary: 'Grant a role',
    description: 'The grant expires with the training that it requires.',
    tag,
    body: grantBody,
    statuses: { 201: 'The grant' },
    response: roleGrantSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { id, customer } = await findPerson(store, scope, c.req.param('id'));
      const { period, ...given } = await readBody();
      if (isCustomerRole(given.role) !== (customer !== undefined))
        throw invalid([
          {
            path: '/role',
            code: 'audience',
            ...(customer === undefined
              ? msg('role.vendorPerson', { person: id })
              : msg('role.customerPerson', { person: id, customer })),
          },
        ]);
      const { from = now() } = given;
      if (given.expiresAt <= from || given.expiresAt <= now() || given.expiresAt > now() + longestMs)
        throw invalid([
          {
            path: '/expiresAt',
            code: 'range',
            ...msg('role.expiry'),
          },
        ]);
      const granted = await notifiedRoles.grant(scope, {
        ...given,
        ...auditPeriodOf(given.role, period),
        person: id,
        from,
        ...(customer === undefined ? {} : { customer }),
      });
      return respond(viewOfGrant(granted), 201);
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/people/:id/roles/:grant/revoke',
    permission: 'person.manage',
    summary: 'Revoke a role grant',
    tag,
    body: revokeBody,
    response: roleGrantSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { grant } = c.req.param();
      const { id } = await findPerson(store, scope, c.req.param('id'));
      const given = await readBody();
      const revoked = await notifiedRoles.revoke(scope, id, grant, given.reason);
      if (!revoked) throw notFound(msg('role.grantNotFound', { person: id, grant }));
      return respond(viewOfGrant(revoked));
    },
  });
};
