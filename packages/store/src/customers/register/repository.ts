import { builtInRow, builtInRows } from '@perennial/domain/customers/register/built-in';
import { type RegisterName, type RegisterRow, registers } from '@perennial/domain/customers/register/schema';
import type { TicketStaff } from '@perennial/domain/desk/ticket/staff';
import type { FieldFault } from '@perennial/domain/errors';
import { readsAnySite } from '@perennial/domain/platform/access/site-contact';
import type { CurrentPerson } from '@perennial/domain/platform/people/current';
import type { Scope } from '@perennial/domain/scope/rules';
import type { mongo } from 'mongoose';
import { rowsById } from '../../core/batch.ts';
import type { StoreContext } from '../../core/context.ts';
import { pageOf, textCursor } from '../../core/cursor.ts';
import type { Page } from '../../core/page.ts';
import { atOwnSites } from '../../core/reach.ts';
import type { Rows } from '../../core/rows.ts';
import { cached } from '../../platform/reference/cache.ts';
import type { Wrapper } from '../../platform/secret/wrap.ts';
import { customerPeople } from './customer-people.ts';
import { readPeople } from './people.ts';
import type { PeopleFilter, PutResult } from './port.ts';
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
  registers[register].parse(stored.row) as RegisterRow<N>;

export const registerRepository = (store: StoreContext, wrapper: Wrapper | undefined) => {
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
    /** The vendor's staff and the people of the scope's customer. This is all that a customer may read of them. */
    names: ({ tenant, customer = '' }: Scope): Promise<{ id: string; name: string }[]> =>
      rows.registers
        .find({
          tenant,
          register: 'people',
          $or: [{ 'row.customer': { $exists: false } }, { 'row.customer': customer }],
        })
        .project<{ id: string; name: string }>({ _id: 0, id: 1, name: '$row.name' })
        .toArray(),
    ...customerPeople(store),
    /** People with the roles that they hold now, so never store one. Empty for a customer's scope. */
    people: (scope: Scope, filter: PeopleFilter): Promise<CurrentPerson[]> =>
      readPeople(store, scope, filter),
    /** Those of these people, or of all, who may be notified of tickets now, by id. Empty for a customer's scope. */
    ticketStaff: (scope: Scope, ids?: readonly string[]): Promise<Map<string, TicketStaff>> =>
      readTicketStaff(store, scope, ids),
    async get<N extends RegisterName>(
      scope: Scope,
      register: N,
      id: string,
    ): Promise<RegisterRow<N> | undefined> {
      const found = await find(scope.tenant, register, id);
      if (!found) return scope.customer === undefined ? builtInRow(register, id) : undefined;
      return visible(scope, register, found) ? found.row : undefined;
    },
    /** By id; ids without a row are absent. */
    async getMany<N extends RegisterName>(
      scope: Scope,
      register: N,
      ids: readonly string[],
    ): Promise<Map<string, RegisterRow<N>>> {
      const found = new Map<string, RegisterRow<typeof register>>();
      for (const row of builtInRows(register))
        if (scope.customer === undefined && ids.includes(row.id)) found.set(row.id, row);
      for (const stored of await Promise.all(ids.map((id) => find(scope.tenant, register, id))))
        if (stored && visible(scope, register, stored)) found.set(stored.id, stored.row);
      return found;
    },
    async list<N extends RegisterName>(
      scope: Scope,
      register: N,
      {
        limit,
        cursor,
        where,
      }: {
        limit: number;
        cursor?: string;
        where?: { site?: string; customer?: string; notificationsHeld?: true; staging?: true };
      },
    ): Promise<Page<RegisterRow<N>>> {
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
    /** What `put` would refuse: rows that name others nobody has entered, `/rows/0/customer`. */
    faults: ({ tenant }: Scope, register: RegisterName, given: readonly unknown[]): Promise<FieldFault[]> =>
      referenceFaults(rows, tenant, register, given),
    /**
     * Inserts or replaces rows and writes one audit event per changed row. All or nothing up to 5,000 rows;
     * more are checked first, then written 5,000 at a time. A webhook without a
     * secret keeps its own or gets one; `secrets` holds the new ones by id, to be shown this once. No read answers one. A site
     * whose row says nothing of what is `installed` keeps it; `older` says what is taken for older than it was known to be.
     * @throws DomainError `request.invalid` at `/reason` where a row that is there changes and no reason is given.
     */
    async put<N extends RegisterName>(
      scope: Scope,
      register: N,
      given: RegisterRow<N>[],
      reason: string | undefined,
    ): Promise<PutResult> {
      const { changes: _, ...result } = await write(scope, register, given, { reason });
      return result;
    },
    /**
     * As `put`, and also lists the changed fields.
     * @throws DomainError `register.conflict` if a stored row no longer equals `basedOn`.
     */
    import: write,
    /** Of a register whose rows nothing names. Undefined where there is no such row. */
    remove: removeRow(store),
  };
};

export type RegisterRepository = ReturnType<typeof registerRepository>;
