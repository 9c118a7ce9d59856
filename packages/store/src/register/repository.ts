import { readsAnySite } from '@perennial/domain/access/site-contact';
import { builtInRow, builtInRows } from '@perennial/domain/register/built-in';
import { type RegisterName, type RegisterRow, registers } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { mongo } from 'mongoose';
import { rowsById } from '../core/batch.ts';
import type { StoreContext } from '../core/context.ts';
import { pageOf, textCursor } from '../core/cursor.ts';
import { atOwnSites } from '../core/reach.ts';
import type { Rows } from '../core/rows.ts';
import type { RegisterRepository } from '../ports.ts';
import { cached } from '../reference/cache.ts';
import type { Wrapper } from '../secret/wrap.ts';
import { withoutSecret } from '../webhook/sealed.ts';
import { customerPeople } from './customer-people.ts';
import { readPeople } from './people.ts';
import { importRows } from './put.ts';
import { referenceFaults, registerKey } from './references.ts';
import { removeRow } from './remove.ts';
import { readTicketStaff } from './ticket-staff.ts';

type Filter = mongo.Filter<Rows['registers']>;

/** What a customer may read: what is its own, and the modules' names. */
const forCustomers: Record<RegisterName, 'own' | 'all' | 'none'> = {
  customers: 'own',
  sites: 'own',
  interfaces: 'own',
  changes: 'own',
  modules: 'all',
  groups: 'none',
  people: 'none',
  rotas: 'none',
  webhooks: 'none',
  // Most hold for every customer: who plans for one looks them up in its place.
  freezes: 'none',
  'version-plans': 'own',
  'alert-severities': 'none',
  synonyms: 'none',
};

const visible = (scope: Scope, register: RegisterName, row: Rows['registers']): boolean => {
  if (scope.customer === undefined) return true;
  const rule = forCustomers[register];
  const site = register === 'sites' ? row.id : row.site;
  const isAtOwnSite = register === 'customers' || readsAnySite(scope, site ? [site] : []);
  return rule === 'all' || (rule === 'own' && row.customer === scope.customer && isAtOwnSite);
};

/** Rows were parsed when they were put; parsing again turns what is stored into the type it had. */
const rowOf = <N extends RegisterName>(register: N, stored: Rows['registers']): RegisterRow<N> =>
  registers[register].parse(withoutSecret(stored.row)) as RegisterRow<N>;

export const registerRepository = (store: StoreContext, wrapper: Wrapper | undefined): RegisterRepository => {
  const { rows } = store;
  const byId = rowsById((ids) => rows.registers.find({ _id: { $in: ids } }).toArray());
  const find = <N extends RegisterName>(tenant: string, register: N, id: string) =>
    cached(rows, tenant, `${register}/${id}`, async () => {
      const stored = await byId(registerKey(tenant, register, id));
      return stored && { ...stored, row: rowOf(register, stored) };
    });
  const listed = <N extends RegisterName>(tenant: string, register: N, filter: Filter, limit: number) =>
    cached(rows, tenant, JSON.stringify([register, filter, limit]), async () => {
      const found = rows.registers.find({ tenant, register, ...filter });
      const page = await found
        .sort({ id: 1, _id: 1 })
        .limit(limit + 1)
        .toArray();
      return page.map((stored) => rowOf(register, stored));
    });
  const write = importRows(store, wrapper);
  return {
    names: ({ tenant, customer = '' }) =>
      rows.registers
        .find({
          tenant,
          register: 'people',
          $or: [{ 'row.customer': { $exists: false } }, { 'row.customer': customer }],
        })
        .project<{ id: string; name: string }>({ _id: 0, id: 1, name: '$row.name' })
        .toArray(),
    ...customerPeople(store),
    people: (scope, filter) => readPeople(store, scope, filter),
    ticketStaff: (scope, ids) => readTicketStaff(store, scope, ids),
    async get(scope, register, id) {
      const found = await find(scope.tenant, register, id);
      if (!found) return scope.customer === undefined ? builtInRow(register, id) : undefined;
      return visible(scope, register, found) ? found.row : undefined;
    },
    async getMany(scope, register, ids) {
      const found = new Map<string, RegisterRow<typeof register>>();
      for (const row of builtInRows(register))
        if (scope.customer === undefined && ids.includes(row.id)) found.set(row.id, row);
      for (const stored of await Promise.all(ids.map((id) => find(scope.tenant, register, id))))
        if (stored && visible(scope, register, stored)) found.set(stored.id, stored.row);
      return found;
    },
    async list(scope, register, { limit, cursor, where }) {
      if (scope.customer !== undefined && forCustomers[register] === 'none') return { items: [] };
      const after = textCursor(cursor);
      const own =
        scope.customer !== undefined && forCustomers[register] === 'own' ? scope.customer : undefined;
      if (own !== undefined && where?.customer !== undefined && where.customer !== own) return { items: [] };
      const customer = own ?? where?.customer;
      const filter = {
        ...(after === undefined ? {} : { id: { $gt: after } }),
        ...(customer === undefined ? {} : { customer }),
        ...(where?.site === undefined ? {} : { site: where.site }),
        ...(where?.notificationsHeld && { 'row.notificationsHeld': true }),
        ...(where?.staging && { 'row.staging': true }),
        ...(own !== undefined &&
          register !== 'customers' &&
          atOwnSites(scope, register === 'sites' ? 'id' : 'site')),
      };
      const found = await listed(scope.tenant, register, filter, limit);
      const builtIn = builtInRows(register).filter(
        ({ id }) => id > (after ?? '') && !found.some((one) => one.id === id),
      );
      const all = [...found, ...builtIn].sort((a, b) => (a.id < b.id ? -1 : 1));
      return pageOf(
        all,
        limit,
        (row) => row,
        ({ id }) => id,
      );
    },
    faults: ({ tenant }, register, given) => referenceFaults(rows, tenant, register, given),
    async put(scope, register, given, reason) {
      const { changes: _, ...result } = await write(scope, register, given, { reason });
      return result;
    },
    import: write,
    remove: removeRow(store),
  };
};
