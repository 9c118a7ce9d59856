import { type RegisterName, type RegisterRow, registers } from '@perennial/domain/customers/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import type { Store } from '@perennial/features/store';

type Rows = { [N in RegisterName]?: RegisterRow<N>[] };

/** Each customer of the demo vendor has one site; the vendor's people are nobody else's business. */
const rowsFor = ({ tenant, customer }: Scope): Rows => {
  if (tenant !== 'demo-vendor') return {};
  const seen = ['acme', 'bohai'].filter((id) => customer === undefined || customer === id);
  return {
    customers: seen.map((id) => registers.customers.parse({ id, name: id })),
    sites: seen.map((id) =>
      registers.sites.parse({ id: `${id}-plant`, name: id, customer: id, modules: ['erp'] }),
    ),
    modules: [registers.modules.parse({ id: 'erp', name: 'ERP', ownerGroup: 'erp' })],
    people: customer === undefined ? [registers.people.parse({ id: 'li-wei', name: 'Li Wei' })] : [],
  };
};

/** `ask` hears of every read before it is answered. */
export const registersOf = (ask: (scope: Scope) => unknown): Store['registers'] => ({
  names: async (scope) => {
    ask(scope);
    return [];
  },
  ticketStaff: async (scope) => {
    ask(scope);
    return new Map(rowsFor(scope).people?.map((one) => [one.id, { ...one, canWork: true }]));
  },
  list: async (scope, name) => {
    ask(scope);
    return { items: rowsFor(scope)[name] ?? [] };
  },
});
