import type { Rota } from '@perennial/domain/customers/register/schema';
import { DomainError, invalidField, notFound } from '@perennial/domain/errors';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import { canWorkTickets } from '@perennial/store/customers/register/ticket-staff';
import type { UseCaseDeps } from '../../../deps.ts';
import { announceShifts } from './announce.ts';

type Deps = Pick<UseCaseDeps, 'store' | 'now'>;

export type RotaChange = {
  id: string;
  reason: string;
  apply: (rota: Rota, now: number) => Rota;
};

/** @throws DomainError `register.conflict` if somebody else changed the rota meanwhile. */
export const changeRota = async (
  deps: Deps,
  scope: Scope,
  { id, reason, apply }: RotaChange,
): Promise<void> => {
  const { registers } = deps.store;
  const now = deps.now();
  const before = await registers.get(scope, 'rotas', id);
  if (!before) throw notFound(msg('rota.notFound', { id }));
  const rota = apply(before, now);
  for (const { person, to } of rota.swaps.filter((one) => !before.swaps.includes(one))) {
    if (Date.parse(to) > now && !(await canWorkTickets(registers, scope, person)))
      throw invalidField('/person', 'unknown', msg('rota.notStaff', { person }));
  }
  const { shifts } = await registers
    .import(scope, 'rotas', [rota], { reason, basedOn: new Map([[id, before]]) })
    .catch((error: unknown) => {
      throw error instanceof DomainError && error.code === 'register.conflict'
        ? new DomainError(error.code, msg('rota.busy'))
        : error;
    });
  await announceShifts(deps, scope, shifts);
};
