/** The digest goes to the leads on duty, or to all leads if no rota names one. */

import { onCall } from '@perennial/domain/customers/register/on-call';
import { isReachable } from '@perennial/domain/platform/notice/channel';
import type { Scope } from '@perennial/domain/scope/rules';
import { type ChosenPerson, findRecipients } from '@perennial/store/platform/notification/recipients';
import type { Store } from '../../../store.ts';

type Registers = Pick<Store, 'registers'>;

export const digestReaders = async (store: Registers, scope: Scope, now: number): Promise<ChosenPerson[]> => {
  const staff = await store.registers.ticketStaff(scope);
  const leads = (await findRecipients(store, scope, { of: [null], roles: ['lead'] })).filter(
    (person) => staff.has(person.id) && isReachable(person),
  );
  const { items } = await store.registers.list(scope, 'rotas', { limit: 500 });
  const onDuty = new Set(items.map((rota) => onCall(rota, now)));
  const duty = leads.filter(({ id }) => onDuty.has(id));
  return duty.length > 0 ? duty : leads;
};
