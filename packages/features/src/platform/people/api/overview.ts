import { isPending } from '@perennial/domain/platform/people/roles';
import { instant, list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { everyItem } from '@perennial/store/every-item';
import { z } from 'zod';
import type { AuthRoutes } from '../../identity/api/index.ts';
import { viewOfInvitation, viewOfLogin } from './invite.ts';
import { accountSchema, invitationSchema, roleGrantSchema } from './responses.ts';
import { viewOfGrant } from './roles.ts';

const overviewSchema = model('PersonOverview', {
  id: z.string(),
  name: z.string(),
  email: z.string().optional(),
  customer: z.string().optional(),
  status: z.enum(['uninvited', 'invited', 'active', 'locked', 'deactivated']),
  deactivatedAt: instant.optional(),
  roles: z.array(roleGrantSchema).describe('Grants that are neither revoked nor expired'),
  accounts: z.array(accountSchema.omit({ roles: true })),
  invitation: invitationSchema.optional().describe('The newest invitation that can still be accepted'),
});

export const overviewRoute: AuthRoutes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/people/overview',
    permission: 'person.read',
    summary: 'List all people with their accounts, roles and invitations',
    tag: 'People',
    response: list(overviewSchema),
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const byPerson = <T extends { person: string }>(items: T[]) => Map.groupBy(items, (one) => one.person);
      const [people, logins, grants, invitations] = await Promise.all([
        everyItem((page) => store.registers.list(scope, 'people', page)),
        store.identity.logins.list(scope).then(byPerson),
        store.identity.grants.list(scope).then(byPerson),
        store.identity.links.invitations(scope).then(byPerson),
      ]);
      const items = people.map(({ id, name, customer, contacts, deactivatedAt }) => {
        const accounts = logins.get(id) ?? [];
        const invitation = invitations.get(id)?.at(-1);
        const statusOf = (): z.infer<typeof overviewSchema>['status'] => {
          if (deactivatedAt !== undefined) return 'deactivated';
          if (accounts.length === 0) return invitation ? 'invited' : 'uninvited';
          return accounts.every(({ lockedUntil = 0 }) => lockedUntil > now()) ? 'locked' : 'active';
        };
        return {
          id,
          name,
          customer,
          deactivatedAt,
          status: statusOf(),
          email: contacts.email ?? accounts[0]?.email,
          roles: (grants.get(id) ?? []).filter((grant) => isPending(grant, now())).map(viewOfGrant),
          accounts: accounts.map(viewOfLogin),
          invitation: invitation && viewOfInvitation(invitation),
        };
      });
      return respond({ items });
    },
  });
};
