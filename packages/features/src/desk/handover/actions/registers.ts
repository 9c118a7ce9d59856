/** Where the registers name a person as responsible. */

import type { RegisterName, RegisterRow } from '@perennial/domain/customers/register/schema';
import { handedOver, shiftsAhead } from '@perennial/domain/desk/rota/hand-over';
import { msg } from '@perennial/messages/message';
import { everyItem } from '@perennial/store/every-item';
import type { Duty, Holder } from './duty.ts';

export const registerDuties = async ({ store, scope, person, now }: Holder): Promise<Duty[]> => {
  const dutiesIn = async <N extends RegisterName>(
    register: N,
    code: Duty['code'],
    isOwned: (row: RegisterRow<N>) => boolean,
    reassigned: (row: RegisterRow<N>, to: string) => RegisterRow<N>,
  ): Promise<Duty[]> =>
    (await everyItem((page) => store.registers.list(scope, register, page))).filter(isOwned).map((row) => ({
      code,
      subject: `${register}/${row.id}`,
      ...msg('handover.owns', { person, subject: `${register}/${row.id}` }),
      reassign: ({ scope: by, to, reason }) =>
        store.registers.put(by, register, [reassigned(row, to)], reason),
    }));
  const all = await Promise.all([
    dutiesIn(
      'groups',
      'group.lead',
      ({ lead }) => lead === person,
      (row, lead) => ({ ...row, lead }),
    ),
    dutiesIn(
      'people',
      'person.manager',
      ({ manager }) => manager === person,
      ({ manager: _, ...row }, manager) => (row.id === manager ? row : { ...row, manager }),
    ),
    dutiesIn(
      'rotas',
      'rota.member',
      (row) => row.people.includes(person) || shiftsAhead(row, person, now).length > 0,
      (row, to) => handedOver(row, person, to, now),
    ),
    dutiesIn(
      'sites',
      'site.accountManager',
      ({ accountManager }) => accountManager === person,
      (row, accountManager) => ({ ...row, accountManager }),
    ),
  ]);
  return all.flat();
};
