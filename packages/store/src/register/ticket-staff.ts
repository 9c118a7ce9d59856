import { personRow } from '@perennial/domain/register/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { asTicketStaff, type TicketStaff } from '@perennial/domain/ticket/staff';
import type { StoreContext } from '../core/context.ts';
import type { RegisterRepository } from './port.ts';

/** Implements `RegisterRepository.ticketStaff`. */
export const readTicketStaff = async (
  { rows, now }: Pick<StoreContext, 'rows' | 'now'>,
  { tenant, customer }: Scope,
  ids?: readonly string[],
): Promise<Map<string, TicketStaff>> => {
  if (customer !== undefined || ids?.length === 0) return new Map();
  const [people, grants] = await Promise.all([
    rows.registers
      .find({ tenant, register: 'people', customer: { $exists: false }, ...(ids && { id: { $in: ids } }) })
      .sort({ id: 1 })
      .toArray(),
    rows.grants.find({ tenant, 'grant.customer': null, ...(ids && { person: { $in: ids } }) }).toArray(),
  ]);
  const grantsOf = Map.groupBy(
    grants.map(({ grant }) => grant),
    ({ person }) => person,
  );
  const staff = people.flatMap(
    ({ id, row }) => asTicketStaff(personRow.parse(row), grantsOf.get(id) ?? [], now()) ?? [],
  );
  return new Map(staff.map((one) => [one.id, one]));
};

export const canWorkTickets = async (
  registers: Pick<RegisterRepository, 'ticketStaff'>,
  scope: Scope,
  id: string,
): Promise<boolean> => (await registers.ticketStaff(scope, [id])).get(id)?.canWork === true;
