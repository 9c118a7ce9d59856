import { type Person, personRow } from '@perennial/domain/customers/register/schema';
import { asCurrentPerson, type CurrentPerson } from '@perennial/domain/platform/people/current';
import type { RoleGrant } from '@perennial/domain/platform/people/roles';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { cached } from '../../platform/reference/cache.ts';
import type { PeopleFilter } from './port.ts';

type PersonWithGrants = { person: Person; grants: RoleGrant[] };

const findPeople = async (
  rows: StoreContext['rows'],
  tenant: string,
  { ids, of }: PeopleFilter,
): Promise<PersonWithGrants[]> => {
  // The driver's filter type does not know that null matches a missing field, as it must for staff.
  const ofCustomers: object = of ? { customer: { $in: of } } : {};
  const [people, grants] = await Promise.all([
    rows.registers
      .find({
        tenant,
        register: 'people',
        ...ofCustomers,
        ...(ids && { id: { $in: ids } }),
      })
      .sort({ id: 1 })
      .toArray(),
    rows.grants
      .find({ tenant, ...(of && { 'grant.customer': { $in: of } }), ...(ids && { person: { $in: ids } }) })
      .toArray(),
  ]);
  const grantsOf = Map.groupBy(
    grants.map(({ grant }) => grant),
    ({ person }) => person,
  );
  return people.map(({ id, row }) => {
    const person = personRow.parse(row);
    const own = (grantsOf.get(id) ?? []).filter((grant) => (grant.customer ?? undefined) === person.customer);
    return { person, grants: own };
  });
};

/** By id. Empty for a customer's scope. */
export const readPeopleWithGrants = async (
  rows: StoreContext['rows'],
  { tenant, customer }: Scope,
  { ids, of }: PeopleFilter,
): Promise<PersonWithGrants[]> =>
  customer !== undefined || ids?.length === 0
    ? []
    : cached(rows, tenant, JSON.stringify({ ids, of }), () => findPeople(rows, tenant, { ids, of }));

export const readPeople = async (
  { rows, now }: Pick<StoreContext, 'rows' | 'now'>,
  scope: Scope,
  filter: PeopleFilter,
): Promise<CurrentPerson[]> =>
  (await readPeopleWithGrants(rows, scope, filter)).map(({ person, grants }) =>
    asCurrentPerson(person, grants, now()),
  );
