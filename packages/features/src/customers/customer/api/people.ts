/** A customer's one list of people, with or without an account. */

import { contactList, maxContacts } from '@perennial/domain/customers/register/contact';
import { DomainError, invalidField, notFound } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { may } from '@perennial/domain/platform/access/policy';
import {
  addPerson,
  editedContact,
  editPerson,
  type PeopleChange,
  removePerson,
} from '@perennial/domain/platform/people/edit-list';
import {
  type Contact,
  identityOf,
  type ListedPerson,
  listPeople,
  type PeopleRows,
} from '@perennial/domain/platform/people/list';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { localeOf } from '@perennial/service-kit/language';
import { list, model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { CustomerPeople } from '@perennial/store/customers/register/port';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { customerMessages } from '../messages.ts';

const { name, email, phone, subscribed } = contactList.element.shape;
const isContact = z.boolean().describe('Receives reports and change notices');

const isOwner = z.boolean().optional().describe('Lists them as an owner, who confirms agreements by mail');

const personSchema = model('CustomerPerson', {
  id: z.string().describe('Of somebody who is only a contact, it changes with their name or address'),
  name: z.string(),
  email: z.string().optional(),
  phone: z.string().optional(),
  subscribed,
  isContact,
  sites: z.array(z.string()).describe('The sites whose contact they are'),
  isUser: z.boolean().describe('Has been given an account, a role or an API key'),
  roles: z.array(z.string()),
});

const find = (rows: PeopleRows, person: string): ListedPerson => {
  const found = listPeople(rows).find(({ id }) => id === person);
  if (!found) throw notFound(msg('person.notFound', { person }));
  return found;
};

const refuseDuplicate = (rows: PeopleRows, contact: Contact, own?: ListedPerson): void => {
  if (own && identityOf(own) === identityOf(contact)) return;
  const twin = listPeople(rows).find(
    (one) =>
      one.id !== own?.id &&
      identityOf(one) ===
        identityOf(one.email && one.row?.roles.length ? { ...contact, name: one.name } : contact),
  );
  if (twin) throw invalidField('/name', 'duplicate', msg('customer.personListed', { name: twin.name }));
};

export const peopleRoutes: Routes = (app, deps) => {
  const { registers } = deps.store;
  const listOf = async (scope: Scope, customer: string) => {
    const [rows, current] = await Promise.all([
      registers.customerPeople(scope, customer),
      registers.people(scope, { of: [customer] }),
    ]);
    const roles = new Map(current.map((one) => [one.id, one.roles]));
    const items = listPeople(rows).map(({ row: _, entries: __, ...one }) => ({
      ...one,
      isUser: rows.users.has(one.id),
      roles: roles.get(one.id) ?? [],
    }));
    return { items };
  };
  const save = async (
    scope: Scope,
    customer: string,
    reason: string,
    change: (rows: CustomerPeople) => PeopleChange,
  ) => {
    await registers.changeCustomerPeople(scope, customer, reason, (rows) => {
      const next = change(rows);
      if (next.customer.contacts.length > maxContacts)
        throw invalidField('/isContact', 'range', msg('customer.tooManyContacts', { max: maxContacts }));
      return next;
    });
    return listOf(scope, customer);
  };
  /** Reports 404 before the body is validated. */
  const requireListed = async (scope: Scope, id: string, person?: string): Promise<void> => {
    const rows = await registers.customerPeople(scope, id);
    if (person !== undefined) find(rows, person);
  };
  /** Once the role has been granted, the register's copy no longer decides it. */
  const refuseEnrolled = async (scope: Scope, person: string): Promise<void> => {
    const grants = await deps.store.identity.grants.ofPerson(scope, person);
    if (grants.some(({ role }) => role === 'customer-owner'))
      throw invalidField('/isOwner', 'granted', msg('customer.ownerByGrant'));
  };
  const shared = { tag: 'Customers', response: list(personSchema) };
  const write = { ...shared, method: 'post', permission: 'register.write' } as const;
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/customers/:id/people',
    permission: 'customer.read',
    summary: 'List a customer’s people, with or without an account',
    handle: async (c, { respond }) => respond(await listOf(c.var.scope, c.req.param('id'))),
  });
  route(app, {
    ...write,
    path: '/v1/customers/:id/people',
    summary: 'Add a person without an account to a customer',
    body: closed({ name, email, phone, subscribed, isContact: isContact.optional(), isOwner }),
    handle: async (c, { readBody, respond }) => {
      await requireListed(c.var.scope, c.req.param('id'));
      const person = await readBody();
      const change = (rows: PeopleRows) => {
        refuseDuplicate(rows, person);
        return addPerson(rows, person);
      };
      return respond(
        await save(c.var.scope, c.req.param('id'), customerMessages(localeOf(c))('person.add'), change),
      );
    },
  });
  route(app, {
    ...write,
    path: '/v1/customers/:id/people/:person',
    record: 'people/:person',
    summary: 'Change a customer’s person wherever they are listed',
    description: 'An absent field stays as it is, and null clears it.',
    body: closed({
      name: name.optional(),
      email: email.unwrap().nullish(),
      phone: phone.unwrap().nullish(),
      subscribed,
      isContact: isContact.optional(),
      isOwner,
      reason: reasonText,
    }),
    handle: async (c, { readBody, respond }) => {
      await requireListed(c.var.scope, c.req.param('id'), c.req.param('person'));
      const { reason, ...edit } = await readBody();
      if (edit.isOwner !== undefined) await refuseEnrolled(c.var.scope, c.req.param('person'));
      const change = (rows: PeopleRows) => {
        const person = find(rows, c.req.param('person'));
        refuseDuplicate(rows, editedContact(person, edit), person);
        return editPerson(rows, person, edit);
      };
      return respond(await save(c.var.scope, c.req.param('id'), reason, change));
    },
  });
  route(app, {
    ...write,
    path: '/v1/customers/:id/people/:person/remove',
    summary: 'Remove a person from a customer',
    description: 'Their mail, links and access end. Removing a user needs `person.manage`.',
    body: closed({ reason: reasonText }),
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      await requireListed(c.var.scope, c.req.param('id'), c.req.param('person'));
      const { reason } = await readBody();
      const change = (rows: CustomerPeople) => {
        const person = find(rows, c.req.param('person'));
        if (rows.users.has(person.id) && !may(scope, 'person.manage'))
          throw new DomainError('auth.forbidden', msg('customer.personIsUser', { name: person.name }));
        return removePerson(rows, person);
      };
      const remaining = await save(scope, c.req.param('id'), reason, change);
      const { logins, sessions } = deps.store.identity;
      for (const { account } of await logins.ofPerson(scope.tenant, c.req.param('person')))
        await sessions.revokeAll(scope, account, reason);
      return respond(remaining);
    },
  });
};
