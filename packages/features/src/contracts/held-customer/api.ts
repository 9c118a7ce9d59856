/** Imported customers, who get no unprompted messages until the vendor releases them. */

import { registerId } from '@perennial/domain/customers/register/id';
import type { Person } from '@perennial/domain/customers/register/schema';
import { invalidField } from '@perennial/domain/errors';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { dateAt } from '@perennial/domain/time/dates';
import { msg } from '@perennial/messages/message';
import { requireAction } from '@perennial/service-kit/may';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { everyItem } from '@perennial/store/every-item';
import { findRecipients } from '@perennial/store/platform/notification/recipients';
import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import type { Store } from '../../store.ts';
import { invitationOutcomes, inviteOwner } from './actions/invite-owner.ts';

const named = z.object({ id: z.string(), name: z.string() });

const heldSchema = model('HeldCustomer', {
  ...named.shape,
  owners: z.array(named.extend({ email: z.string().optional() })),
  messages: z.int().describe('Held so far'),
});

const releasedSchema = model('ReleasedCustomer', {
  ...named.shape,
  owners: z.array(named.extend({ outcome: z.enum(invitationOutcomes) })),
  sent: z.int(),
  kept: z.int().describe('Deliveries that stay held. Each can be replayed'),
});

const releaseBody = z.strictObject({
  customers: z.union([z.literal('all'), z.array(registerId).min(1).max(5_000)]),
  ownersTrainedOn: z.iso
    .date()
    .optional()
    .describe('Also invites the owners, who passed the signing course on this day. Needs `person.manage`'),
  reason: reasonText,
});

const held = { notificationsHeld: true } as const;

const customersWithOwners = async ({ registers }: Store, scope: Scope, where: Partial<typeof held>) => {
  const customers = await everyItem((page) => registers.list(scope, 'customers', { ...page, where }));
  const of = customers.map(({ id }) => id);
  const owners = Map.groupBy(
    await findRecipients({ registers }, scope, { of, roles: ['customer-owner'] }),
    ({ customer }) => customer,
  );
  return customers.map((row) => ({ ...row, owners: owners.get(row.id) ?? [] }));
};

export const routes: Routes = (app, deps) => {
  const { store, now } = deps;
  const tag = 'Customers';
  route(app, {
    method: 'get',
    path: '/v1/held-customers',
    permission: 'register.read',
    summary: 'List the customers whose notifications are held',
    tag,
    response: list(heldSchema),
    handle: async (c, { respond }) => {
      const counts = await store.deliveries.countHeld(c.var.scope);
      const customers = await customersWithOwners(store, c.var.scope, held);
      return respond({
        items: customers.map(({ id, name, owners }) => ({
          id,
          name,
          owners: owners.map((one) => ({ ...one, email: one.contacts.email })),
          messages: counts.get(id) ?? 0,
        })),
      });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/held-customers/release',
    permission: 'register.write',
    summary: 'Start notifying imported customers',
    description:
      'Each address gets its open requests for a signature and at most three other held messages. Safe to repeat.',
    tag,
    body: releaseBody,
    response: list(releasedSchema),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const { customers: ids, ownersTrainedOn: trainedOn, reason } = await readBody();
      if (trainedOn) requireAction(scope, 'person.manage');
      const chosen =
        ids === 'all'
          ? await customersWithOwners(store, scope, held)
          : (await customersWithOwners(store, scope, {})).filter(({ id }) => ids.includes(id));
      const unknown = ids === 'all' ? undefined : ids.find((id) => !chosen.some((one) => one.id === id));
      if (unknown)
        throw invalidField(
          '/customers',
          'unknown',
          msg('register.notFound', { id: unknown, register: 'customers' }),
        );
      if (
        trainedOn &&
        chosen.flatMap(({ owners }) => owners).some(({ timeZone }) => trainedOn > dateAt(timeZone, now()))
      )
        throw invalidField('/ownersTrainedOn', 'range', msg('person.trainingInFuture'));

      const linkPage = deps.identity?.linkPage ?? `${deps.urls.self}/accept`;
      const { confirmByMail } = await store.identity.vendors.settings(scope.tenant);
      const withoutInvitation = ({ contacts }: Person) => {
        if (!confirmByMail) return 'notInvited';
        return contacts.email ? 'byMail' : 'noEmail';
      };
      const items: z.infer<typeof releasedSchema>[] = [];
      for (const { id, name, owners: people } of chosen) {
        const owners: (typeof items)[number]['owners'] = [];
        // First, so that an interrupted release leaves the customer on the list.
        for (const owner of people)
          owners.push({
            ...owner,
            outcome: trainedOn
              ? await inviteOwner(deps, scope, owner, { trainedOn, reason, linkPage })
              : withoutInvitation(owner),
          });
        items.push({ id, name, owners, ...(await store.deliveries.release(scope, id, reason)) });
      }
      return respond({ items });
    },
  });
};
