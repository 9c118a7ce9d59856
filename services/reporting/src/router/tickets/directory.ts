import type { RegisterName, RegisterRow } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { rolesOf, vendorOf } from '@perennial/domain/scope/rules';
import { productsOf } from '@perennial/features/prevention/product/queries/of-site';
import type { Store } from '@perennial/features/store';
import { procedureFor } from '../trpc.ts';

const pageSize = 500;

/** Every row of a register that the scope may see. */
const allOf = async <N extends RegisterName>(
  { registers }: Store,
  scope: Scope,
  name: N,
): Promise<RegisterRow<N>[]> => {
  const rows: RegisterRow<N>[] = [];
  for (let cursor: string | undefined; ;) {
    const page = { limit: pageSize, ...(cursor === undefined ? {} : { cursor }) };
    const { items, nextCursor } = await registers.list(scope, name, page);
    rows.push(...items);
    if (nextCursor === undefined) return rows;
    cursor = nextCursor;
  }
};

/**
 * What tickets name by id, with the names people know: to filter by, and to open one with. A customer sees its own
 * sites and no `people`. For the owners and authors of its records, `names` has the names of its colleagues and of the
 * vendor's staff. Its owner also gets the `colleagues` to whom they can delegate a signature.
 */
export const directory = procedureFor('contract.read').query(async ({ ctx: { store, scope } }) => {
  const [customers, sites, modules, people, groups, contracts, products, names, staff] = await Promise.all([
    allOf(store, scope, 'customers'),
    allOf(store, scope, 'sites'),
    allOf(store, scope, 'modules'),
    allOf(store, scope, 'people'),
    allOf(store, scope, 'groups'),
    store.contracts.list(scope),
    productsOf(store, scope),
    scope.customer === undefined ? [] : store.registers.names(scope),
    store.registers.ticketStaff(scope),
  ]);
  const installed = new Set(sites.flatMap((site) => site.installed?.map(({ product }) => product) ?? []));
  const isOwner = scope.customer !== undefined && rolesOf(scope.actor).includes('customer-owner');
  const colleagues = (isOwner ? await allOf(store, vendorOf(scope), 'people') : []).filter(
    ({ id, customer, deactivatedAt }) =>
      customer === scope.customer && !deactivatedAt && id !== scope.actor.id,
  );
  return {
    customers: customers.map(({ id, name, ticketDefaults }) => ({
      id,
      name,
      ...(ticketDefaults && { ticketDefaults }),
    })),
    sites: sites.map(({ id, name, customer, modules: used, staging }) => ({
      id,
      name,
      customer,
      modules: used,
      ...(staging ? { staging } : {}),
    })),
    modules: modules.map(({ id, name, nameZh }) => ({ id, name, ...(nameZh ? { nameZh } : {}) })),
    people: people.map(({ id, name, customer, deactivatedAt }) => ({
      id,
      name,
      ...(customer ? { customer } : {}),
      ...(deactivatedAt ? { deactivatedAt } : {}),
      ...(customer || staff.get(id)?.canWork ? {} : { cannotWork: true }),
    })),
    groups: groups.map(({ id, name }) => ({ id, name })),
    contracts: contracts.map(({ id, customer, from, title, titleZh }) => {
      const untitled = `${customers.find((one) => one.id === customer)?.name ?? customer} ${from}`;
      return { id, name: title ?? titleZh ?? untitled, nameZh: titleZh ?? title ?? untitled };
    }),
    products: products
      .filter(({ id }) => scope.customer === undefined || installed.has(id))
      .map(({ id, file }) => ({ id, name: file.name ?? id })),
    names,
    colleagues: colleagues.map(({ id, name, contacts }) => ({ id, name, email: contacts.email })),
  };
});
