import { asTicketStaff, type TicketStaff } from '@perennial/domain/desk/ticket/staff';
import type { Scope } from '@perennial/domain/scope/rules';
import type { StoreContext } from '../../core/context.ts';
import { readPeopleWithGrants } from './people.ts';

export const readTicketStaff = async (
  { rows, now }: Pick<StoreContext, 'rows' | 'now'>,
  scope: Scope,
  ids?: readonly string[],
): Promise<Map<string, TicketStaff>> => {
  const people = await readPeopleWithGrants(rows, scope, { ids, of: [null] });
  const staff = people.flatMap(({ person, grants }) => asTicketStaff(person, grants, now()) ?? []);
  return new Map(staff.map((one) => [one.id, one]));
};

export const canWorkTickets = async (
  registers: { ticketStaff(scope: Scope, ids: string[]): Promise<Map<string, TicketStaff>> },
  scope: Scope,
  id: string,
): Promise<boolean> => (await registers.ticketStaff(scope, [id])).get(id)?.canWork === true;
