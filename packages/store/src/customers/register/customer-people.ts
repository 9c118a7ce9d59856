/** Reads and writes the rows that hold a customer's list of people. */

import { type RegisterName, type RegisterRow, registers } from '@perennial/domain/customers/register/schema';
import { notFound } from '@perennial/domain/errors';
import type { PeopleChange } from '@perennial/domain/platform/people/edit-list';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { StoreContext } from '../../core/context.ts';
import type { Session } from '../../core/transaction.ts';
import { activationRepository } from '../../platform/identity/activation.ts';
import type { CustomerPeople } from './port.ts';
import { importRows } from './put.ts';

export const customerPeople = (context: StoreContext) => {
  const { rows, transact } = context;
  const read = async (scope: Scope, id: string, session?: Session): Promise<CustomerPeople> => {
    const { tenant } = scope;
    const found = await rows.registers
      .find({ tenant, register: { $in: ['customers', 'sites', 'people'] }, customer: id }, { session })
      .sort({ id: 1 })
      .toArray();
    const {
      customers: [customer] = [],
      sites = [],
      people = [],
    } = Object.groupBy(found, ({ register }) => register);
    if (!customer || scope.customer !== undefined) throw notFound(msg('customer.notFound', { customer: id }));
    const person = { $in: people.map((one) => one.id) };
    return {
      customer: registers.customers.parse(customer.row),
      sites: sites.map(({ row }) => registers.sites.parse(row)),
      people: people.map(({ row }) => registers.people.parse(row)),
      users: new Set([
        ...(await rows.logins.distinct('person', { tenant, person }, { session })),
        ...(await rows.grants.distinct('person', { tenant, person }, { session })),
        ...(await rows.auditGrants.distinct('person', { tenant, person }, { session })),
        ...(await rows.keys.distinct('key.person', { tenant, 'key.person': person }, { session })),
      ]),
    };
  };
  return {
    /** @throws DomainError if there is no such customer, or the scope is a customer's. */
    customerPeople: (scope: Scope, customer: string): Promise<CustomerPeople> => read(scope, customer),
    /** Stores the rows that `change` replaces or adds, in one transaction. */
    changeCustomerPeople: (
      scope: Scope,
      customer: string,
      reason: string,
      change: (rows: CustomerPeople) => PeopleChange,
    ): Promise<void> =>
      transact(async (session) => {
        const within: StoreContext = { ...context, transact: (work) => work(session) };
        const put = async <N extends RegisterName>(
          register: N,
          before: RegisterRow<N>[],
          after: RegisterRow<N>[],
        ) => {
          const changed = after.filter((row) => !before.includes(row));
          if (changed.length > 0) await importRows(within, undefined)(scope, register, changed, { reason });
        };
        const old = await read(scope, customer, session);
        const next = change(old);
        await put('customers', [old.customer], [next.customer]);
        await put('sites', old.sites, next.sites);
        await put('people', old.people, next.people);
        if (next.deactivate) await activationRepository(within).deactivate(scope, next.deactivate, reason);
      }),
  };
};
