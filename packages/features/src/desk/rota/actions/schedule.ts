import type { Person, Rota } from '@perennial/domain/customers/register/schema';
import { type Gap, gapsIn, type Shift, shiftsOf } from '@perennial/domain/desk/rota/shifts';
import type { Scope } from '@perennial/domain/scope/rules';
import { everyItem } from '@perennial/store/every-item';
import type { Store } from '../../../store.ts';

export type Schedule = { rota: Rota; shifts: Shift[]; gaps: Gap[]; people: Map<string, Person> };

/** Of all the vendor's rotas. */
export const schedules = async (
  { registers }: Pick<Store, 'registers'>,
  scope: Scope,
  from: number,
  to: number,
): Promise<Schedule[]> => {
  const rotas = await everyItem((page) => registers.list(scope, 'rotas', page));
  const ids = rotas.flatMap(({ people, swaps }) => [...people, ...swaps.map(({ person }) => person)]);
  const people = await registers.getMany(scope, 'people', [...new Set(ids)]);
  const staff = await registers.ticketStaff(scope, [...people.keys()]);
  const canWork = (id: string): boolean => staff.get(id)?.canWork === true;
  return rotas.map((rota) => {
    const shifts = shiftsOf(rota, from, to);
    return { rota, shifts, gaps: gapsIn(shifts, people, canWork), people };
  });
};
